package experiment

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path"
	"strings"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/support/fault"
	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
	"github.com/kelvin-ebm/kelvin/pkg/imported"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// maxModel limits the size of a model's file. It is the limit of protobuf, the format of ONNX files.
const maxModel = 2 << 30

func readModel(name string) ([]byte, error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	info, err := f.Stat()
	switch {
	case err != nil:
		return nil, err
	case !info.Mode().IsRegular():
		return nil, fmt.Errorf("%s: no file", name)
	case info.Size() > maxModel:
		return nil, fmt.Errorf("%s: %d bytes, want at most %d", name, info.Size(), maxModel)
	}
	return io.ReadAll(io.LimitReader(f, maxModel))
}

var keptName = lazyregexp.New(`^model-[0-9a-f]{16}\.`)

// stored is the prefix of a path if coordinators keep the file. The SHA-256 of its content follows, in hex.
const stored = "blob:"

// StoreModel replaces the paths in the model section by the names that the files have on a cluster, and returns the contents by their
// SHA-256 in hex. The experiment and these contents are then complete. Both are unchanged and empty if the section names no files.
func (c *Config) StoreModel() (blobs map[string][]byte, err error) {
	if err := c.KeepModel(); err != nil {
		return nil, err
	}
	blobs, files := map[string][]byte{}, map[string][]byte{}
	for _, name := range c.Model.Files() {
		content := c.Files[*name]
		digest := fmt.Sprintf("%x", sha256.Sum256(content))
		*name = stored + digest
		blobs[digest], files[*name] = content, content
	}
	c.Files = files
	return blobs, nil
}

// FetchModel reads the files of the model section that coordinators keep into Files.
func (c *Config) FetchModel(read func(digest string) ([]byte, error)) error {
	files := maps.Clone(c.Files)
	for key, name := range c.Model.Files() {
		digest, ok := strings.CutPrefix(*name, stored)
		if _, here := files[*name]; !ok || here {
			continue
		}
		content, err := read(digest)
		if err != nil {
			return fault.Keyf("model."+key, "%w", err)
		}
		if files == nil {
			files = map[string][]byte{}
		}
		files[*name] = content
	}
	c.Files = files
	return nil
}

// ModelElsewhere reports whether the model section names a file whose content the experiment does not include.
func (c *Config) ModelElsewhere() bool {
	for _, name := range c.Model.Files() {
		if _, carried := c.Files[*name]; !carried {
			return true
		}
	}
	return false
}

// SeeModel allows reading the model's file for a default that depends on it: a perceptron from Python gets the learning rate of a built-in
// one. [Load] calls it, [Parse] does not. The file is only read if the default is needed, and its faults are reported when the model is
// built.
func (c *Config) SeeModel() {
	if !c.Model.FromFile() {
		return
	}
	at := *c // a copy, since the run may rename the file later
	c.perceptron = sync.OnceValue(func() bool {
		content, err := at.ReadFile(at.Model.Path)
		return err == nil && imported.Perceptron(content)
	})
	if c.filled["optimizer.lr"] {
		c.Optimizer.LR = schedules.Config{}
		delete(c.filled, "optimizer.lr")
		c.Resolve()
	}
}

// ending returns the file name extension for a kept file.
func ending(kind, key string) string {
	switch {
	case key == "params":
		return ".safetensors"
	case kind == "jax":
		return ".mlir"
	}
	return ".onnx"
}

// KeepModel renames the files of the model section after their contents, such as model-1f0c….onnx, and puts the contents into Files. The
// experiment is then complete, and has no paths of the machine where it was written. It does nothing if the section names no files.
func (c *Config) KeepModel() error {
	files := map[string][]byte{}
	for key, name := range c.Model.Files() {
		content, err := c.ReadFile(*name)
		if err == nil && key == "path" {
			content, err = imported.Strip(content)
		}
		if err != nil {
			var pathError *os.PathError
			if errors.As(err, &pathError) {
				err = pathError.Err
			}
			return fault.Keyf("model."+key, "%.200s: %w", *name, err)
		}
		hash := sha256.Sum256(content)
		kept := fmt.Sprintf("model-%x%s", hash[:8], ending(c.Model.Kind, key))
		if old := path.Base(*name); keptName.MatchString(old) && old != kept {
			return fault.Keyf("model."+key, "%s: its content is not what its name says: use the file as the run kept it", *name)
		}
		*name, files[kept] = kept, content
	}
	if len(files) > 0 {
		c.Files = files
	}
	return nil
}
