package experiment

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"os"
	"path"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/compute/imported"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
)

// readModel reads the file of a model, which must not be a folder, a pipe or a device.
func readModel(name string) ([]byte, error) {
	if info, err := os.Stat(name); err == nil && !info.Mode().IsRegular() {
		return nil, fmt.Errorf("%s: no file", name)
	}
	return files.ReadModel(name)
}

var keptName = lazyregexp.New(`^(model|term|generator|source|teacher|start|metadata|buffer)-[0-9a-f]{16}\.`)

// stored is the prefix of a path if coordinators keep the file. The SHA-256 of its content follows, in hex.
const stored = "blob:"

// StoreModel replaces the paths in the model and the loss by the names that the files have on a cluster, and returns the contents by their
// SHA-256 in hex. The experiment and these contents are then complete. Both are unchanged and empty if they name no files.
func (c *Config) StoreModel() (blobs map[string][]byte, err error) {
	if err := c.KeepModel(); err != nil {
		return nil, err
	}
	blobs, files := map[string][]byte{}, map[string][]byte{}
	for _, name := range c.namedFiles() {
		content := c.Files[*name]
		digest := fmt.Sprintf("%x", sha256.Sum256(content))
		*name = stored + digest
		blobs[digest], files[*name] = content, content
	}
	c.Files = files
	return blobs, nil
}

// FetchModel reads the files of the model and the loss that coordinators keep into Files.
func (c *Config) FetchModel(read func(digest string) ([]byte, error)) error {
	files := maps.Clone(c.Files)
	for key, name := range c.namedFiles() {
		digest, ok := strings.CutPrefix(*name, stored)
		if _, here := files[*name]; !ok || here {
			continue
		}
		content, err := read(digest)
		if err != nil {
			return advice.Keyf(key, "%w", err)
		}
		if files == nil {
			files = map[string][]byte{}
		}
		files[*name] = content
	}
	c.Files = files
	return nil
}

// ModelElsewhere reports whether the model or the loss names a file whose content the experiment does not include.
func (c *Config) ModelElsewhere() bool {
	for _, name := range c.namedFiles() {
		if _, carried := c.Files[*name]; !carried {
			return true
		}
	}
	return false
}

// The keys of files outside the section model.
const (
	teacherKey  = "loss.coupling.teacher" // the weights for the coupling reflow
	sourceKey   = "loss.source"
	paramsKey   = "train.params"
	metadataKey = "train.metadata"
	bufferKey   = "buffer.file"
)

const generatorKey = "model.generator"

// namedFiles returns the files that a training needs besides its data, by their keys: those of the model, of the terms of the loss and of
// the teacher, the first weights and states, and the metadata.
func (c *Config) namedFiles() map[string]*string {
	files := map[string]*string{}
	for key, name := range c.Model.Files() {
		files["model."+key] = name
	}
	for i := range c.Loss.Terms {
		files[fmt.Sprintf("loss.terms[%d].path", i)] = &c.Loss.Terms[i].Path
	}
	for key, name := range map[string]*string{teacherKey: &c.Loss.Coupling.Teacher, sourceKey: &c.Loss.Source, paramsKey: &c.Train.Params, metadataKey: &c.Train.Metadata, bufferKey: &c.Buffer.File} {
		if *name != "" {
			files[key] = name
		}
	}
	return files
}

// ModelFiles returns the paths of the files that a training needs besides its data, by their keys, such as model.path.
func (c *Config) ModelFiles() map[string]string {
	paths := map[string]string{}
	for key, name := range c.namedFiles() {
		paths[key] = *name
	}
	return paths
}

// keptAs returns the name under which a run keeps the file of a key.
func (c *Config) keptAs(key string, content []byte) string {
	var form string
	switch isMLIR := bytes.HasPrefix(content, []byte("module ")); {
	case key == teacherKey:
		form = "teacher-%x.safetensors"
	case key == sourceKey:
		form = "source-%x.safetensors"
	case key == generatorKey:
		form = pick(isMLIR, "generator-%x.mlir", "generator-%x.onnx")
	case key == paramsKey:
		form = "start-%x.safetensors"
	case key == metadataKey:
		form = "metadata-%x.json"
	case key == bufferKey:
		form = "buffer-%x.npz"
	case key == "model.params":
		form = "model-%x.safetensors"
	case key == "model.path" && c.Model.Kind == "jax":
		form = "model-%x.mlir"
	case key == "model.path":
		form = "model-%x.onnx"
	case isMLIR:
		form = "term-%x.mlir"
	default:
		form = "term-%x.onnx"
	}
	hash := sha256.Sum256(content)
	return fmt.Sprintf(form, hash[:8])
}

// KeepModel renames the files of the model and the loss after their contents, such as model-1f0c….onnx, and puts the contents into Files. The
// experiment is then complete, and has no paths of the machine where it was written. It does nothing if they name no files.
func (c *Config) KeepModel() error {
	files := map[string][]byte{}
	for key, name := range c.namedFiles() {
		content, err := c.ReadFile(*name)
		if err == nil && (strings.HasSuffix(key, ".path") || key == generatorKey) {
			content, err = imported.Strip(content)
		}
		if err != nil {
			var pathError *os.PathError
			if errors.As(err, &pathError) {
				err = pathError.Err
			}
			return advice.Keyf(key, "%.200s: %w", *name, err)
		}
		kept := c.keptAs(key, content)
		if old := path.Base(*name); keptName.MatchString(old) && old != kept {
			return advice.Keyf(key, "%s: its content is not what its name says: use the file as the run kept it", *name)
		}
		*name, files[kept] = kept, content
	}
	if len(files) > 0 {
		c.Files = files
	}
	return nil
}
