//go:build linux

package chaos

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"syscall"
	"time"

	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// This file gives a coordinator's blobs a small disk in a mount namespace of its process, and spoils that disk.

// handover is the longest time for which a leader that cannot store may stay.
const handover = 30 * time.Second

// unshare returns the start of a command that runs in a new mount namespace.
func unshare() []string {
	if os.Geteuid() == 0 {
		return []string{"unshare", "--mount"}
	}
	return []string{"unshare", "--mount", "--map-root-user"}
}

// CanSpoilDisks returns an error unless this machine allows the faults of disks, which need util-linux, and root or user namespaces.
func CanSpoilDisks() error {
	args := append(unshare(), "sh", "-c", `command -v nsenter && mount -t tmpfs tmpfs "$0"`, os.TempDir())
	if said, err := exec.Command(args[0], args[1:]...).CombinedOutput(); err != nil {
		return fmt.Errorf("chaos: no mount namespace: %w: %s", err, said)
	}
	return nil
}

// spoilDisk lets a coordinator lead on a small disk, spoils that, and waits for another leader. heal repairs the disk, waits until the
// coordinator has recovered by itself, and puts its blobs back on the usual disk.
func (c *Cluster) spoilDisk(ctx context.Context, co *Coordinator, kind Kind) (whom string, heal func() error, err error) {
	dir := filepath.Join(c.path(co.Name), "blobs")
	if err := errors.Join(c.complete(ctx), co.Kill(), c.startOnSmallDisk(co, dir), c.complete(ctx)); err != nil {
		return "", nil, err
	}
	err = until(ctx, co.Name+" leads", func() bool { return c.client.Lead(ctx, co.Name) == nil && c.member(ctx, co).Leader })
	if err != nil {
		return "", nil, err
	}
	inside := filepath.Join("/proc", strconv.Itoa(co.pid()), "root", dir)
	filler := filepath.Join(inside, "filler")
	spoil, repair := func() error { return fill(filler, kind == FillLeaderDisk) }, func() error { return os.RemoveAll(filler) }
	if kind == ReadOnlyLeaderDisk {
		spoil, repair = func() error { return remount(co, dir, "ro") }, func() error { return remount(co, dir, "rw") }
	}
	// Replaced checkpoints make room again, and a disk with an open file cannot become read-only.
	var spoiled time.Time
	var last error
	err = until(ctx, co.Name+" is unhealthy and another leads", func() bool {
		if last = spoil(); last == nil && spoiled.IsZero() {
			spoiled = time.Now()
		}
		m := c.member(ctx, co)
		return last == nil && m.Name != "" && !m.Leader && !m.Healthy
	})
	if err != nil {
		return "", nil, errors.Join(err, last)
	}
	if took := time.Since(spoiled); took > handover {
		return "", nil, fmt.Errorf("chaos: %s led for %v with a bad disk, want at most %v", co.Name, took, handover)
	}
	return co.Name, func() error {
		if err := errors.Join(repair(), c.complete(ctx)); err != nil {
			return err
		}
		err := errors.Join(co.Freeze(), os.RemoveAll(dir+".before"), os.CopyFS(dir+".after", os.DirFS(inside)), co.Kill())
		return errors.Join(err, os.Remove(dir), os.Rename(dir+".after", dir), co.Start(), c.complete(ctx))
	}, nil
}

// member returns what the leader says about a coordinator; zero without an answer.
func (c *Cluster) member(ctx context.Context, co *Coordinator) api.Member {
	ctx, cancel := context.WithTimeout(ctx, hung)
	defer cancel()
	members, _ := c.client.Members(ctx)
	if i := slices.IndexFunc(members.Items, func(m api.Member) bool { return m.Name == co.Name }); i >= 0 {
		return members.Items[i]
	}
	return api.Member{}
}

// startOnSmallDisk starts a coordinator with a copy of a folder in a tmpfs, which ends with its process.
func (c *Cluster) startOnSmallDisk(co *Coordinator, dir string) error {
	bytes, files := int64(128<<20), 4096
	err := filepath.WalkDir(dir, func(_ string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		info, err := entry.Info()
		if err == nil {
			bytes, files = bytes+info.Size()*5/4+4096, files+1
		}
		return err
	})
	if err := errors.Join(err, os.Rename(dir, dir+".before"), os.Mkdir(dir, 0o700)); err != nil {
		return err
	}
	script := fmt.Sprintf(`mount -t tmpfs -o size=%d,nr_inodes=%d tmpfs "$0" && cp -R "$0.before/." "$0" && exec "$@"`, bytes, files)
	return co.startWithin(append(unshare(), "sh", "-c", script, dir))
}

// fill uses up the bytes or the inodes of a disk, with files in a folder.
func fill(dir string, bytes bool) error {
	var content []byte
	if bytes {
		content = make([]byte, 1<<20)
	}
	err := os.MkdirAll(dir, 0o700)
	for err == nil {
		var f *os.File
		if f, err = os.CreateTemp(dir, ""); err == nil {
			_, err = f.Write(content)
			err = errors.Join(err, f.Close())
		}
	}
	if errors.Is(err, syscall.ENOSPC) {
		return nil
	}
	return err
}

// remount changes an option of a disk in the namespace of a coordinator.
func remount(co *Coordinator, dir, option string) error {
	args := []string{"--target", strconv.Itoa(co.pid()), "--mount"}
	if os.Geteuid() != 0 {
		args = append(args, "--user", "--preserve-credentials")
	}
	if said, err := exec.Command("nsenter", append(args, "mount", "--options-source=disable", "-o", "remount,"+option, dir)...).CombinedOutput(); err != nil {
		return fmt.Errorf("chaos: remount %s: %w: %s", dir, err, said)
	}
	return nil
}
