package files

import (
	"os"
	"syscall"
)

// DiskUsage returns the free and the total number of bytes on the file system of a folder. It counts like df: space that only the superuser may
// use is neither free nor part of the total. A total of 0 means that nothing is known.
func DiskUsage(dir string) (free, total uint64, err error) {
	var st syscall.Statfs_t
	for {
		err := syscall.Statfs(dir, &st)
		if err == syscall.EINTR {
			continue
		}
		if err != nil {
			return 0, 0, &os.PathError{Op: "statfs", Path: dir, Err: err}
		}
		block := uint64(st.Bsize)
		return st.Bavail * block, (st.Blocks - st.Bfree + st.Bavail) * block, nil
	}
}
