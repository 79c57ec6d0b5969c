package experiment

import (
	"encoding/json"
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
)

// A Recipe is what has been decided about a run beside its keys. The package recipes writes it, and the model, the training and the
// evaluation read it.
type Recipe struct {
	// These are stored with the run.
	Name RecipeName `json:"name"`
	// SecondPhase is the step from which a dense network has a weaker prior and a higher momentum; 0 if it has no such phase.
	SecondPhase int `json:"second_phase,omitempty"`
	// UsualRate is where the default learning rate begins, also if the user has given another one; 0 if that is not known.
	UsualRate float64 `json:"usual_rate,omitempty"`
	// Sigma is the noise of denoising score matching without a loss.sigma, in whitened coordinates; 0 until the model has been built.
	Sigma float64 `json:"sigma,omitempty"`

	// These follow the keys, which a resumed run or a sampling may override.
	Kind     Kind   `json:"-"`
	Level    Level  `json:"-"`
	Obstacle string `json:"-"` // the setting that keeps the run from the next level, such as "model.base: gaussian"; "" at the last one
	// IsPlain says that the run began with a recipe of plain energies of real numbers, at any level: it is validated and evaluated as these are.
	IsPlain bool `json:"-"`
	// WhitensLoss says that the loss of the section sees the rows and the energy in whitened coordinates.
	WhitensLoss bool `json:"-"`
	// IsUnconfined says that score matching trains a plain energy without a base. On images its loss then validates it.
	IsUnconfined bool `json:"-"`

	// These are only known for a new run.
	// LengthFactor is how many times as long as that of a small job the default training of a plain energy is; 0 for other models.
	LengthFactor int      `json:"-"`
	Findings     []string `json:"-"` // see [Config.Notes]

	// IsInferred says that the run was stored without its recipe. It is written without one too, since the ledger compares the texts of a
	// submission and of its repetition.
	IsInferred bool `json:"-"`
}

// Recipe returns that of the run.
func (c *Config) Recipe() Recipe { return c.recipe }

// SetRecipe replaces it.
func (c *Config) SetRecipe(r Recipe) { c.recipe = r }

// RecipeName names a set of defaults; the package recipes has one function for each.
type RecipeName string

// Kind says how a model is put together. Image shapes, short-run chains and ladders of past models are options within a kind.
type Kind string

// The kinds of models.
const (
	Plain    Kind = "plain"    // an energy of real numbers, whose network gets the rows as they are
	Table    Kind = "table"    // an energy that corrects a Gaussian mixture, usually of transformed columns
	Noise    Kind = "noise"    // an energy E(x, σ), whose rungs are noise levels
	Scales   Kind = "scales"   // an energy that corrects a scale mixture of small images with noise
	Discrete Kind = "discrete" // an energy of bits or categories
	Flow     Kind = "flow"     // a vector field, which has no energy
	Opaque   Kind = "opaque"   // a network that only the user's terms and generator call

	Conditional Kind = "conditional" // an energy E(y | x) or a field, for rows with contexts
)

// The recipe is stored in a comment, since earlier replicas refuse keys that they do not know.
const recipePrefix = "# Recipe: "

var recipeComment = lazyregexp.New(`(?m)^` + recipePrefix + `(\{.*)$`)

// writeRecipe adds that comment to a text.
func (w *writer) writeRecipe(r Recipe) error {
	if r.Name == "" || r.IsInferred {
		return nil
	}
	w.WriteString(recipePrefix)
	return json.NewEncoder(w).Encode(r)
}

// readRecipe returns the recipe in a text that Kelvin has written. It has no name if the text is from before recipes were stored.
func readRecipe(text string) (r Recipe, err error) {
	m := recipeComment.FindStringSubmatch(text)
	if m == nil {
		return Recipe{IsInferred: true}, nil
	}
	if err := json.Unmarshal([]byte(m[1]), &r); err != nil || r.Name == "" || min(float64(r.SecondPhase), r.UsualRate, r.Sigma) < 0 {
		return r, fmt.Errorf("the comment %.200q is damaged: restore or delete that line", m[0])
	}
	return r, nil
}
