package experiment

import (
	"bytes"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"

	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// This file finds the record of the rows that some weights have learnt from. It has a hash of each row, so it lies beside the weights of a
// run, and not in these files, which people pass on.

const (
	// SeenRowsFile, in the folder of a run, has the record as JSON.
	SeenRowsFile = "seen_rows.json"
	// SeenRowsKey has it in the metadata of weights that a training begins at, of an export that was asked for it, and of earlier versions.
	SeenRowsKey = "kelvin.rows"
)

// ReadSeenRows returns the record beside a file of weights; nil unless that is a file of a run which has one.
func ReadSeenRows(weights string) ([]byte, error) {
	if name := filepath.Base(weights); name != runlog.ParamsFile && name != runlog.ModelFile {
		return nil, nil
	}
	record, err := os.ReadFile(filepath.Join(filepath.Dir(weights), SeenRowsFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return record, err
}

// withSeenRows returns the content of a file of weights with the record beside it in its metadata.
func withSeenRows(path string, content []byte) ([]byte, error) {
	record, err := ReadSeenRows(path)
	if record == nil || err != nil {
		return content, err
	}
	tensors, own, err := checkpoint.DecodeSafetensors(bytes.NewReader(content), int64(len(content)))
	if err != nil {
		return nil, err
	}
	metadata := map[string]string{SeenRowsKey: string(record)}
	maps.Copy(metadata, own)
	var file bytes.Buffer
	err = checkpoint.EncodeSafetensors(&file, tensors, metadata)
	return file.Bytes(), err
}

// WithoutSeenRows returns the content of a file of weights without a record; content itself if it has none.
func WithoutSeenRows(content []byte) ([]byte, error) {
	tensors, metadata, err := checkpoint.DecodeSafetensors(bytes.NewReader(content), int64(len(content)))
	if _, has := metadata[SeenRowsKey]; !has || err != nil {
		return content, err
	}
	delete(metadata, SeenRowsKey)
	var file bytes.Buffer
	err = checkpoint.EncodeSafetensors(&file, tensors, metadata)
	return file.Bytes(), err
}

// RemoveSeenRows takes the records out of the first weights and the teacher of an experiment, which get the names of their new contents.
func RemoveSeenRows(c *Config) error {
	if err := c.KeepModel(); err != nil {
		return err
	}
	for key, name := range c.namedFiles() {
		if key != paramsKey && key != teacherKey {
			continue
		}
		content, err := WithoutSeenRows(c.Files[*name])
		if err != nil {
			return err
		}
		delete(c.Files, *name)
		*name = c.keptAs(key, content)
		c.Files[*name] = content
	}
	return nil
}
