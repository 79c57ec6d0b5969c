package experiment

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestDatasetIsDetectedFromThePath(t *testing.T) {
	dir := t.TempDir()
	file := filepath.Join(dir, "e.yaml")
	for name, text := range map[string]string{"e.yaml": "data: {path: ., resize: [14, 14]}\ntrain: {steps: 1}\n", "train-images-idx3-ubyte.gz": "", "t.txt": "a,b\n1,2\n"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	c, err := Load(file, nil)
	if err != nil || c.Data.Dataset != "idx" || c.Data.TestFraction != nil {
		t.Fatalf("a folder of MNIST, which has its own test rows: %+v, %v", c, err)
	}
	if c, err = Load(file, []string{"data.path=t.txt"}); err != nil || c.Data.Dataset != "csv" {
		t.Errorf("a table: %+v, %v", c, err)
	}
	if _, err = Load(file, []string{"data.path=gone"}); err == nil || !strings.Contains(err.Error(), "gone: no such file") || strings.Contains(err.Error(), "missing") {
		t.Errorf("a wrong path: %v", err)
	}
}
