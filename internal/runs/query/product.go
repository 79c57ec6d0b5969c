package query

import (
	"context"

	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
)

// Factor is a density of [Model.Density] with its power in a product.
type Factor = ask.Factor

// Product changes the distribution that a question is about. The zero value is the model's own.
type Product struct {
	Weight *float64 // power of the model's density; nil for 1
	Times  []Factor // further factors

	Label    *string  // restricts the rows to a class, by its name or its number
	Guidance *float64 // power of p(label | x); nil for 1. For a flow, the scale of classifier-free guidance.
}

// multiplies reports whether there are other factors than the model itself, apart from a label.
func (p Product) multiplies() bool { return len(p.Times) > 0 || p.Weight != nil && *p.Weight != 1 }

// distribution is a [Product] on the device.
type distribution struct {
	*ask.Product
	first      *ask.Model
	classifier *ask.Classifier // nil without a label
	class      int             // −1 without a label
}

// distribution returns the product with the model as its first factor. The caller closes it.
func (m *Model) distribution(ctx context.Context, p Product) (*distribution, error) {
	first, err := m.Density()
	if err != nil {
		return nil, err
	}
	return m.multiply(ctx, first, p)
}

// multiply returns the product with a first factor that stands for the model. The caller closes it.
func (m *Model) multiply(ctx context.Context, first *ask.Model, p Product) (*distribution, error) {
	factors := append([]Factor{{Model: first, Weight: valueOr(p.Weight, 1)}}, p.Times...)
	product, err := ask.NewProduct(m.device, factors...)
	if err != nil {
		return nil, invalid(InvalidOption, "", "%v", err)
	}
	d := &distribution{Product: product, first: first, class: -1}
	if p.Label != nil {
		if err := m.restrict(ctx, d, *p.Label, valueOr(p.Guidance, 1)); err != nil {
			d.Close()
			return nil, err
		}
	}
	return d, nil
}

// restrict multiplies a distribution by a power of p(label | x).
func (m *Model) restrict(ctx context.Context, d *distribution, label string, power float64) (err error) {
	if d.classifier, err = m.classifier(ctx, d.first, "label"); err != nil {
		return err
	}
	if d.class, err = d.classifier.Class(label); err != nil {
		return invalid(InvalidOption, "label", "%v", err)
	}
	if err := d.WithLabel(d.classifier, d.class, power); err != nil {
		return invalid(InvalidOption, "", "%v", err)
	}
	return nil
}

// Close frees the compiled programs.
func (d *distribution) Close() {
	if d.classifier != nil {
		d.classifier.Close()
	}
	d.Product.Close()
}

// FactorFileOptions returns how to read a model file as a further factor: with the kind of states that the first density has.
func FactorFileOptions(first *ask.Model) (o sampling.EnergyFileOptions) {
	switch space := first.Data.Space; {
	case first.Spins:
		o.Settings = map[string]any{"states": "spins"}
	case space.Binary():
		o.Settings = map[string]any{"states": "binary"}
	case space.Discrete():
		o.Settings = map[string]any{"states": "categorical", "values": space.Values}
	}
	return o
}

func valueOr[T any](given *T, usual T) T {
	if given == nil {
		return usual
	}
	return *given
}
