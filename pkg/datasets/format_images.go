package datasets

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/hostmem"
)

// readImages reads the image files of a folder in the order of their names. If it has sub-folders instead, each is a class. Classes are
// numbered in the order of their names, as numbers if all names are numbers. Hidden files and files that operating systems create are left
// out.
func readImages(cfg Config, path string, view View) (*table, error) {
	files, folders, err := listFolder(path)
	if err != nil {
		return nil, err
	}
	if len(files) > 0 && len(folders) > 0 {
		return nil, fmt.Errorf("%s: has files, such as %s, and folders, such as %s, want images or one folder of them for each class", path, files[0], folders[0])
	}
	s := &imageSet{background: cfg.Background, every: view.scored, anySize: len(cfg.Resize) > 0}
	if view.like != nil && len(view.like.Image) == 3 {
		s.height, s.width, s.colour = view.like.Image[1], view.like.Image[2], view.like.Image[0] == 3
		s.known = true
	}
	for _, name := range files {
		s.paths = append(s.paths, filepath.Join(path, name))
	}
	t := &table{classes: folders}
	for label, name := range folders {
		folder := filepath.Join(path, name)
		files, deeper, err := listFolder(folder)
		if err != nil {
			return nil, err
		}
		if len(deeper) > 0 || len(files) == 0 {
			return nil, fmt.Errorf("%s: %d files and %d folders, want images of one class", folder, len(files), len(deeper))
		}
		for _, name := range files {
			s.paths, t.labels = append(s.paths, filepath.Join(folder, name)), append(t.labels, label)
		}
	}
	if len(s.paths) == 0 {
		return nil, fmt.Errorf("%s: no files, it needs images such as PNG or JPEG", path)
	}
	if err := s.measure(); err != nil {
		return nil, err
	}
	if s.anySize {
		t.array, err = s.readResized(cfg)
	} else {
		t.array, err = s.read()
	}
	if err != nil {
		return nil, err
	}
	t.notes, t.unfit = s.notes, s.unfit
	for _, file := range s.paths {
		name, err := filepath.Rel(path, file)
		if err != nil {
			name = file
		}
		t.names = append(t.names, filepath.ToSlash(name))
	}
	t.image = append(make([]int, max(0, 4-len(t.shape))), t.shape[1:]...)
	t.image[0] = max(1, t.image[0]) // a grey image has no axis for the channels
	return t, nil
}

// listFolder lists the files and the folders in a folder. It follows links.
func listFolder(path string) (files, folders []string, err error) {
	if info, err := os.Stat(path); err == nil && !info.IsDir() {
		return nil, nil, fmt.Errorf("%s: a file, want a folder of images", path)
	}
	entries, err := os.ReadDir(path)
	if err != nil {
		return nil, nil, plain(path, err)
	}
	for _, e := range entries {
		name := e.Name()
		if strings.HasPrefix(name, ".") || isJunk(name) {
			continue
		}
		info, err := os.Stat(filepath.Join(path, name))
		switch {
		case err != nil:
			return nil, nil, plain(filepath.Join(path, name), err)
		case info.IsDir():
			folders = append(folders, name)
		case slices.Contains(imageEndings, strings.ToLower(filepath.Ext(name))):
			files = append(files, name)
		default:
			return nil, nil, fmt.Errorf("%s: no image, want images alone, which end in %s", filepath.Join(path, name), strings.Join(imageEndings, ", "))
		}
	}
	sortNumbers(folders)
	return files, folders, nil
}

// sortNumbers sorts names by their value if all of them are whole numbers: 8, 9, 10.
func sortNumbers(names []string) {
	numbers := map[string]int{}
	for _, name := range names {
		n, err := strconv.Atoi(name)
		if err != nil {
			return
		}
		numbers[name] = n
	}
	slices.SortStableFunc(names, func(a, b string) int { return numbers[a] - numbers[b] })
}

// isJunk reports whether a file, or a folder in its path, is one that operating systems create.
func isJunk(name string) bool {
	for part := range strings.SplitSeq(filepath.ToSlash(name), "/") {
		switch strings.ToLower(part) {
		case "__macosx", ".ds_store", "thumbs.db", "ehthumbs.db", "desktop.ini", "icon\r", "@eadir", "$recycle.bin", "system volume information":
			return true
		}
		if strings.HasPrefix(part, "._") {
			return true
		}
	}
	return false
}

// imageSet is a list of image files that become the rows of one array.
type imageSet struct {
	paths         []string
	background    string // the key data.background
	height, width int
	colour        bool // three channels; otherwise one, with grey levels
	deep          bool // at least one of them has 16 bits for each channel
	notes         []string

	anySize bool           // the images will be resized
	known   bool           // a model sets size and colour, not the first file
	every   bool           // the images are to be scored: a file that cannot be read is unfit, not an error
	unfit   map[int]string // why a file cannot be read, by its number
}

// leave marks a file as unfit and returns true if the images are to be scored. Otherwise the error is one of the whole set.
func (s *imageSet) leave(i int, err error) bool {
	if !s.every {
		return false
	}
	if s.unfit == nil {
		s.unfit = map[int]string{}
	}
	s.unfit[i] = err.Error()
	return true
}

// measure reads the headers. They decide the common size and whether rows need colour and 16 bits.
func (s *imageSet) measure() error {
	grey, shallow, pages := "", "", ""
	for i, path := range s.paths {
		h, err := openImage(path, readImageHeader)
		if err == nil && s.height == 0 {
			s.height, s.width = h.height, h.width
		}
		switch {
		case err != nil:
		case s.known && !s.anySize && (h.height != s.height || h.width != s.width):
			err = fmt.Errorf("%s: %d wide and %d high, want %d and %d", path, h.width, h.height, s.width, s.height)
		case s.known && !s.colour && !h.grey:
			err = fmt.Errorf("%s: in colour, want grey", path)
		case !s.anySize && (h.height != s.height || h.width != s.width):
			err = fmt.Errorf("%s: %d wide and %d high, and %s is %d wide and %d high: want images of one size, or data.resize", path, h.width, h.height, s.paths[0], s.width, s.height)
		}
		if err != nil {
			if s.leave(i, err) {
				continue
			}
			return err
		}
		s.colour, s.deep = s.colour || !h.grey, s.deep || h.deep
		if h.grey && grey == "" {
			grey = path
		}
		if !h.deep && shallow == "" {
			shallow = path
		}
		if h.pages && pages == "" {
			pages = path
		}
	}
	if len(s.unfit) == len(s.paths) {
		return errors.New(s.unfit[0])
	}
	if pages != "" {
		s.notes = append(s.notes, fmt.Sprintf("of files with several images, such as %s, the first is read", filepath.Base(pages)))
	}
	if s.colour && grey != "" {
		s.notes = append(s.notes, fmt.Sprintf("grey images among colours, such as %s, have three equal channels", filepath.Base(grey)))
	}
	if s.deep {
		s.notes = append(s.notes, "16 bits a channel: numbers 0 to 65535, for which data.divide is 65536")
		if shallow != "" {
			s.notes = append(s.notes, fmt.Sprintf("images of 8 bits among them, such as %s, are multiplied by 257", filepath.Base(shallow)))
		}
	}
	return nil
}

// read decodes the images into one array, with one or two bytes per number.
func (s *imageSet) read() (array, error) {
	a := array{dtype: "|u1", shape: []int{len(s.paths), s.height, s.width}}
	if s.colour {
		a.shape = []int{len(s.paths), 3, s.height, s.width}
	}
	if s.deep {
		a.dtype = ">u2"
	}
	var err error
	if a.size, a.decode, err = a.dtype.numbers(); err != nil {
		return a, err
	}
	n, err := sizeOf(a.shape)
	if err != nil {
		return a, err
	}
	if err := fits(int64(n) * int64(a.size)); err != nil {
		return a, fmt.Errorf("%s: %w", filepath.Dir(s.paths[0]), err)
	}
	a.stored = hostmem.New(n * a.size)
	row := a.row() * a.size
	for i, path := range s.paths {
		if s.unfit[i] != "" {
			continue
		}
		_, err := openImage(path, func(r imageReader, size int64) (struct{}, error) {
			return struct{}{}, s.decode(r, size, a.stored.Bytes[i*row:(i+1)*row])
		})
		if err != nil && !s.leave(i, err) {
			return a, err
		}
	}
	return a, nil
}

// openImage reads something from an image file; errors name it.
func openImage[T any](path string, read func(r imageReader, size int64) (T, error)) (out T, err error) {
	f, size, err := openFile("image", path)
	if err != nil {
		return out, err
	}
	defer f.Close()
	if out, err = read(f, size); err != nil {
		var inner *os.PathError
		if errors.As(err, &inner) {
			err = inner.Err
		}
		err = fmt.Errorf("%s: %w", path, err)
	}
	return out, err
}
