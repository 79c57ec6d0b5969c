package remote

import (
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
)

// checkedToyRows is the number of rows on which a model is built in a moment.
const checkedToyRows = 256

// CheckToy returns the error with which replicas would refuse an experiment with toy data, since coordinators build no model. It returns nil
// for data in files, and for a model or a loss in files.
func CheckToy(cfg *experiment.Config) error {
	if cfg.Data.Path != "" || cfg.ModelElsewhere() {
		return nil
	}
	cheap := model.WithFewToyRows(cfg, checkedToyRows)
	if cheap.Model.Base == "mixture" { // Its fit takes seconds even on these.
		cheap.Model.Base = "gaussian"
	}
	if checkBuild(cheap) == nil {
		return nil
	}
	return checkBuild(cfg) // The fault may be only that of the cheaper model.
}

func checkBuild(cfg *experiment.Config) error {
	m, err := model.Build(cfg, nil, nil)
	if err != nil {
		return err
	}
	return evaluate.New(m).CheckPatience()
}
