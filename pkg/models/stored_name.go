package models

import "fmt"

// StoredName returns the name under which stored data know the type of an energy. For the energies of this package that can have weights it
// is fixed, whatever Go calls them; for others it is Go's name.
func StoredName(e Energy) string {
	switch e.(type) {
	case *convEnergy:
		return "*models.Conv"
	case *EqMEnergy:
		return "*models.EqMEnergy"
	case *gaussianRBM:
		return "*models.GaussianRBM"
	case *GoMLXModel:
		return "*models.GoMLXModel"
	case *Hopfield:
		return "*models.Hopfield"
	case *ImplicitEqM:
		return "*models.ImplicitEqM"
	case *Interaction:
		return "*models.Interaction"
	case *Layers:
		return "*models.Layers"
	case *MLP:
		return "*models.MLP"
	case *mixture:
		return "*models.Mixture"
	case *Noisy:
		return "*models.Noisy"
	case *Pairwise:
		return "*models.Pairwise"
	case *PythonEnergy:
		return "*models.PythonEnergy"
	case *RBM:
		return "*models.RBM"
	case *experts:
		return "*models.experts"
	case based:
		return "models.based"
	case contextualEnergy:
		return "models.contextualEnergy"
	case gradientWrapper:
		return "models.gradientWrapper"
	case onSites:
		return "models.onSites"
	case plain:
		return "models.plain"
	case spun:
		return "models.spun"
	case tempered:
		return "models.tempered"
	case warmed:
		return "models.warmed"
	case whitened:
		return "models.whitened"
	}
	return fmt.Sprintf("%T", e)
}
