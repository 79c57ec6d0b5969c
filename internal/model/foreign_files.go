package model

import (
	"github.com/kelvin-ebm/kelvin/internal/compute/imported"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
)

// storedFile matches the model.path of a stored experiment, in a run's folder or on a cluster. It leaves out an empty model.frozen.
var storedFile = lazyregexp.New(`^(blob:[0-9a-f]{64}|model-[0-9a-f]{16}\.\w+)$`)

// CheckFrozenIsStated refuses a new training of a file that no exporter of Kelvin has written, unless the experiment has model.frozen,
// which may be empty. Such a file lists frozen weights as trained ones, and lacks no_grad and stop_gradient.
func CheckFrozenIsStated(cfg *experiment.Config) error {
	section := cfg.Model
	_, isInFile := cfg.Line("model.frozen")
	isStated := isInFile || cfg.Flagged("model.frozen") || section.Frozen != nil // An empty list in a text is read as nil.
	if !section.FromFile() || isStated || storedFile.MatchString(section.Path) {
		return nil
	}
	content, err := cfg.ReadFile(section.Path)
	if err != nil || imported.ByKelvin(content) || !isReadable(section.Kind, content) {
		return nil // The build says what is wrong with the file.
	}
	exporter := "kelvin_model.export"
	if section.Kind == "jax" {
		exporter = "kelvin_model.export_jax"
	}
	return advice.Keyf("model.frozen", "missing, and %s does not say which weights are frozen or get no gradient, so all would be trained: "+
		"list those, or use model.frozen: [] if there are none, or write the file with the present %s", section.Path, exporter)
}

// isReadable reports whether a file of ONNX can be read. One of JAX is only read together with its weights.
func isReadable(kind string, content []byte) bool {
	if kind == "jax" {
		return true
	}
	_, err := imported.ReadONNX(content)
	return err == nil
}
