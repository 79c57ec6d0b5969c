package exporter

import (
	"encoding/json"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testinputs"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Every layer of Go, also as the file that is trained, and every recorded network of PyTorch and JAX is valid ONNX, and has its energies and
// gradients in onnxruntime. python/tests/test_export.py has whole runs.
func TestFilesRunInONNXRuntime(t *testing.T) {
	testlength.Heavy(t)
	python := os.Getenv("KELVIN_TEST_PYTHON")
	if python == "" {
		t.Skip("KELVIN_TEST_PYTHON is not set")
	}
	testinputs.Files(t, "internal/model/exporter/testdata")
	b := must(backend.Open(t.Context(), goBackend, backend.Options{}))
	defer b.Close()
	dir := t.TempDir()
	write := func(name string, e models.Energy, trained []byte) {
		d := Density{OfStates: e, Weights: backend.To32(models.InitParams(e, 1)), Shape: []int{e.Dim()}, WithGradient: true}
		content, loops, err := d.Export(t.Context())
		if err != nil || loops && trained != nil {
			t.Errorf("%s: %v; it loops over its rows: %t", name, err, loops)
			return
		}
		f := must(NewCallable(ofRows{d}, false))
		x := f.drawArguments(probes[1])
		slopes := must(must(NewCallable(slopeOfRows{ofRows{d}}, false)).evaluate(b, false, x))[0].results
		want := must(json.Marshal([][]float64{x[0], must(f.evaluate(b, false, x))[0].results, slopes}))
		for path, content := range map[string][]byte{filepath.Join(dir, name): content, filepath.Join(dir, name+" for training"): trained} {
			if content != nil {
				must(0, errors.Join(os.WriteFile(path+".onnx", content, 0o644), os.WriteFile(path+".json", want, 0o644)))
			}
		}
	}
	for _, l := range testedLayers {
		f := around(l.f)
		content := must(f.Export(t.Context(), 1))
		write(l.name, must(f.Import(content, nil)).Network.(models.Energy), content)
	}
	recorded := 0
	for _, path := range must(filepath.Glob("../../../pkg/models/testdata/[jp]*/*.[om][nl][ni][xr]")) {
		var record struct{ Args []struct{ Shape []int } }
		stem := strings.TrimSuffix(path, filepath.Ext(path))
		text, _ := os.ReadFile(stem + ".json")
		_ = json.Unmarshal(text, &record) // Examples of errors have no record.
		content, options := must(os.ReadFile(path)), models.FileOptions{}
		if len(record.Args) > 0 && len(record.Args[0].Shape) == 2 {
			options.Dim = record.Args[0].Shape[1]
		}
		e, err := models.EnergyFromONNX(content, options)
		if filepath.Ext(path) == ".mlir" {
			e, err = models.EnergyFromJAX(content, must(os.ReadFile(stem+".safetensors")), options)
		}
		if err == nil { // The others are fields, or examples of errors.
			write(filepath.Base(path), e, nil)
			recorded++
		}
	}
	if out, err := exec.Command(python, "-B", "testdata/runtime.py", dir).CombinedOutput(); err != nil || recorded == 0 {
		t.Errorf("%d recorded networks: %v\n%s", recorded, err, out)
	}
}
