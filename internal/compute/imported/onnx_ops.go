package imported

import (
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
)

// onnxOp builds an operation with one result.
type onnxOp func(c *onnxCall) value

// onnxSame are the elementwise operations that are in [functions].
var onnxSame = map[string]string{
	"Abs": "abs", "Acos": "acos", "Acosh": "acosh", "Asin": "asin", "Asinh": "asinh", "Atan": "atan", "Atanh": "atanh", "Ceil": "ceil", "Cos": "cos",
	"Cosh": "cosh", "Erf": "erf", "Exp": "exp", "Expm1": "expm1", "Log1p": "log1p", "Floor": "floor", "Log": "log", "Neg": "neg", "Relu": "relu", "Round": "round", "Sigmoid": "sigmoid",
	"Sign": "sign", "Sin": "sin", "Sinh": "sinh", "Softplus": "softplus", "Sqrt": "sqrt", "Tan": "tan", "Tanh": "tanh",
}

// onnxCombined are the operations that combine any number of arrays with a function of [binaries]. onnxCompared are the comparisons of two
// arrays.
var (
	onnxCombined = map[string]string{"Add": "add", "Sub": "sub", "Mul": "mul", "Div": "div", "Max": "max", "Min": "min", "Sum": "add", "Pow": "pow"}
	onnxCompared = map[string]string{"Equal": "eq", "Greater": "gt", "GreaterOrEqual": "ge", "Less": "lt", "LessOrEqual": "le"}
	onnxLogical  = map[string]string{"And": "and", "Or": "or", "Xor": "xor"}
)

// onnxRefused has operations that cannot be part of an energy, with the reason.
var onnxRefused = map[string]string{
	"Loop": "a loop, use a model whose steps are the same for all states", "Scan": "a loop, want a model whose steps are the same for all states",
	"RandomNormal": randomNumbers, "RandomNormalLike": randomNumbers, "RandomUniform": randomNumbers, "RandomUniformLike": randomNumbers,
	"Bernoulli": randomNumbers, "Multinomial": randomNumbers,
	"Unique": statesDecide, "NonMaxSuppression": statesDecide, "Compress": statesDecide,
}

const (
	randomNumbers = "it draws random numbers, want a function of the state alone"
	statesDecide  = "the size of its result depends on the states, use torch.where or jnp.where instead of selecting by a mask"
)

// onnxOps are the operations with one result, by their names in ONNX, and onnxMany those with several.
var (
	onnxOps  map[string]onnxOp
	onnxMany map[string]func(c *onnxCall) []value
)

func init() { // set in init, because operations contain graphs and these contain operations
	onnxMany = map[string]func(c *onnxCall) []value{"Split": (*onnxCall).split, "If": (*onnxCall).choose, "LayerNormalization": (*onnxCall).layerNorm,
		"TopK": (*onnxCall).topK, "Dropout": func(c *onnxCall) []value {
			never := c.has(1) && c.in[1].known != nil && c.in[1].known.data[0] == 0
			if c.has(2) && (c.in[2].known == nil || c.in[2].known.data[0] != 0) && !never {
				panic(errors.New(randomNumbers + ": export after model.eval()"))
			}
			return []value{c.arg(0), c.b.expand(constant(scalar(boolean, 1)), c.arg(0).dims()...)}
		},
		"BatchNormalization": (*onnxCall).batchNorm, "LSTM": recurrent(4), "GRU": recurrent(3), "RNN": recurrent(1),
		"SoftmaxCrossEntropyLoss": func(c *onnxCall) []value {
			p := c.b.logSoftmax(c.arg(0), []int{1})
			return []value{c.likelihood(p), p}
		},
	}
	onnxOps = map[string]onnxOp{
		"Identity": (*onnxCall).identity,
		"Constant": (*onnxCall).constant,
		"Cast": func(c *onnxCall) value {
			to, ok := onnxTypes[c.int("to", 1)]
			if !ok {
				panic(fmt.Errorf("to ONNX's type %d", c.int("to", 1)))
			}
			return c.b.cast(c.arg(0), to)
		},
		"CastLike": func(c *onnxCall) value { return c.b.cast(c.arg(0), c.arg(1).elem()) },
		"Not":      func(c *onnxCall) value { return c.b.logic("not", c.arg(0), value{}) },
		"Where":    func(c *onnxCall) value { return c.b.where(c.arg(0), c.arg(1), c.arg(2)) },
		"IsNaN":    func(c *onnxCall) value { return c.b.compare("ne", c.arg(0), c.arg(0)) },
		"IsInf": func(c *onnxCall) value {
			x, out := c.arg(0), constant(scalar(boolean, 0))
			for name, end := range map[string]float64{"detect_negative": math.Inf(-1), "detect_positive": math.Inf(1)} {
				if c.int(name, 1) != 0 {
					out = c.b.logic("or", out, c.b.compare("eq", x, num(end)))
				}
			}
			return c.b.expand(out, x.dims()...)
		},
		"Reciprocal": func(c *onnxCall) value { return c.b.div(num(1), c.arg(0)) },
		"Mean": func(c *onnxCall) value {
			return c.b.div(c.all("add"), num(float64(len(c.in))))
		},
		"NegativeLogLikelihoodLoss": func(c *onnxCall) value { return c.likelihood(c.arg(0)) },
		"Mod": func(c *onnxCall) value {
			if c.int("fmod", 0) == 1 {
				return c.b.combine("rem", c.arg(0), c.arg(1))
			}
			return c.b.combine("mod", c.arg(0), c.arg(1))
		},
		"Clip": (*onnxCall).clip,

		"Elu":  func(c *onnxCall) value { return c.elu(c.float("alpha", 1), 1, 1) },
		"Celu": func(c *onnxCall) value { return c.elu(c.float("alpha", 1), 1, c.float("alpha", 1)) },
		"Selu": func(c *onnxCall) value {
			return c.elu(c.float("alpha", 1.67326319217681884765625), c.float("gamma", 1.05070102214813232421875), 1)
		},
		"LeakyRelu": func(c *onnxCall) value {
			return c.b.where(c.positive(), c.arg(0), c.b.mul(c.arg(0), num(c.float("alpha", 0.01))))
		},
		"PRelu": func(c *onnxCall) value { return c.b.where(c.positive(), c.arg(0), c.b.mul(c.arg(0), c.arg(1))) },
		"ThresholdedRelu": func(c *onnxCall) value {
			return c.b.where(c.b.compare("le", c.arg(0), num(c.float("alpha", 1))), num(0), c.arg(0))
		},
		"Shrink": func(c *onnxCall) value {
			x, edge, bias := c.arg(0), c.float("lambd", 0.5), num(c.float("bias", 0))
			return c.b.where(c.b.compare("gt", x, num(edge)), c.b.sub(x, bias), c.b.where(c.b.compare("lt", x, num(-edge)), c.b.add(x, bias), num(0)))
		},
		"HardSigmoid": func(c *onnxCall) value { return c.hardSigmoid(c.float("alpha", 0.2), c.float("beta", 0.5)) },
		"HardSwish":   func(c *onnxCall) value { return c.b.mul(c.arg(0), c.hardSigmoid(1.0/6, 0.5)) },
		"Mish": func(c *onnxCall) value {
			return c.b.mul(c.arg(0), c.b.apply("tanh", c.b.apply("softplus", c.arg(0))))
		},
		"Softsign": func(c *onnxCall) value { return c.b.div(c.arg(0), c.b.add(num(1), c.b.apply("abs", c.arg(0)))) },
		"Swish": func(c *onnxCall) value {
			return c.b.mul(c.arg(0), c.b.apply("sigmoid", c.b.mul(c.arg(0), num(c.float("alpha", 1)))))
		},
		"Gelu": (*onnxCall).gelu,

		"Softmax":    func(c *onnxCall) value { x, axes := c.softmaxAxes(); return c.b.softmax(x, axes) },
		"LogSoftmax": func(c *onnxCall) value { return c.b.logSoftmax(c.softmaxAxes()) },
		"CumSum": func(c *onnxCall) value {
			return c.b.sums(c.arg(0), axisOf(int(c.number(1, "axis")), c.arg(0).rank()), c.int("exclusive", 0) == 1, c.int("reverse", 0) == 1)
		},
		"ArgMax": func(c *onnxCall) value { return c.largest(false) },
		"ArgMin": func(c *onnxCall) value { return c.largest(true) },

		"ReduceSum": reduced("sum", nil, nil), "ReduceMean": reduced("mean", nil, nil), "ReduceMax": reduced("max", nil, nil), "ReduceMin": reduced("min", nil, nil),
		"ReduceProd": reduced("prod", nil, nil), "ReduceSumSquare": reduced("sum", square, nil), "ReduceL1": reduced("sum", applied("abs"), nil),
		"ReduceL2": reduced("sum", square, applied("sqrt")), "ReduceLogSum": reduced("sum", nil, applied("log")),
		"ReduceLogSumExp": func(c *onnxCall) value {
			x, axes := c.reducedAxes()
			if len(axes) == 0 {
				return x
			}
			return c.b.logSum(x, axes, c.int("keepdims", 1) == 1)
		},
		"LpNormalization": func(c *onnxCall) value {
			x := c.arg(0)
			axes := []int{axisOf(c.int("axis", -1), x.rank())}
			size := c.b.reduce("sum", c.b.apply("abs", x), axes, true)
			if c.int("p", 2) == 2 {
				size = c.b.apply("sqrt", c.b.reduce("sum", c.b.mul(x, x), axes, true))
			}
			return c.b.div(x, c.b.where(c.b.compare("eq", size, num(0)), num(1), size)) // zeros stay zeros
		},
	}
	for name, f := range onnxSame {
		onnxOps[name] = func(c *onnxCall) value { return c.b.apply(f, c.arg(0)) }
	}
	for name, f := range onnxCombined {
		onnxOps[name] = func(c *onnxCall) value { return c.all(f) }
	}
	for name, f := range onnxCompared {
		onnxOps[name] = func(c *onnxCall) value { return c.b.compare(f, c.arg(0), c.arg(1)) }
	}
	for name, f := range onnxLogical {
		onnxOps[name] = func(c *onnxCall) value { return c.b.logic(f, c.arg(0), c.arg(1)) }
	}
	maps.Copy(onnxOps, onnxShapes)
	maps.Copy(onnxOps, onnxLayers)
}

// torchDetach matches the names that torch.onnx.export gives to results of detach(), which is an identity in the file.
var torchDetach = lazyregexp.New(`(^|\.|__)detach(_\d+)?$`)

func (c *onnxCall) identity() value {
	x := c.arg(0)
	if len(c.out) == 1 && torchDetach.MatchString(c.out[0]) {
		return c.b.withoutGradient(x)
	}
	return x
}

func (c *onnxCall) all(f string) value {
	out := c.arg(0)
	for i := range c.in[1:] {
		out = c.b.combine(f, out, c.arg(i+1))
	}
	return out
}

func (c *onnxCall) positive() value { return c.b.compare("gt", c.arg(0), num(0)) }

// constant returns the value of a Constant operation, which has one of several attributes.
func (c *onnxCall) constant() value {
	for name := range c.attrs {
		a := c.attr(name)
		switch name {
		case "value":
			if a.t != nil {
				return c.b.read(a.t)
			}
		case "value_float":
			return num(a.f)
		case "value_int":
			return constant(scalar(integer, float64(a.i)))
		case "value_floats":
			return constant(&array{float, []int{len(a.floats)}, a.floats})
		case "value_ints":
			return constant(integers(a.ints...))
		}
	}
	panic(errors.New("a constant that is no array of numbers"))
}

// clip has the slope 1 at its edges, as PyTorch's clamp has.
func (c *onnxCall) clip() value {
	x, lowest, highest := c.arg(0), value{}, value{}
	for i, name := range []string{"min", "max"} {
		edge := value{}
		if a := c.attr(name); a != nil {
			edge = num(a.f)
		} else if c.has(i + 1) {
			edge = c.in[i+1]
		}
		if i == 0 {
			lowest = edge
		} else {
			highest = edge
		}
	}
	return c.b.clamp(x, lowest, highest)
}

// clamp limits x to a range, of which one end may be missing.
func (b *builder) clamp(x, lowest, highest value) value {
	if lowest.ok() {
		x = b.where(b.compare("lt", x, lowest), lowest, x)
	}
	if highest.ok() {
		x = b.where(b.compare("gt", x, highest), highest, x)
	}
	return x
}

// elu is gamma·x for x > 0, else gamma·alpha·(exp(x/width) − 1).
func (c *onnxCall) elu(alpha, gamma, width float64) value {
	x, up := c.arg(0), c.positive()
	low := c.b.apply("exp", c.b.div(c.b.where(up, num(0), x), num(width)))
	out := c.b.where(up, x, c.b.mul(c.b.sub(low, num(1)), num(alpha)))
	if gamma != 1 {
		out = c.b.mul(out, num(gamma))
	}
	return out
}

func (c *onnxCall) hardSigmoid(slope, middle float64) value {
	return c.b.clamp(c.b.add(c.b.mul(c.arg(0), num(slope)), num(middle)), num(0), num(1))
}

func (c *onnxCall) gelu() value {
	x, b := c.arg(0), c.b
	if c.text("approximate", "none") == "tanh" { // ½(1 + tanh u) is sigmoid 2u
		cube := b.mul(x, b.add(num(1), b.mul(num(0.044715), b.mul(x, x))))
		return b.mul(x, b.apply("sigmoid", b.mul(cube, num(2*math.Sqrt(2/math.Pi)))))
	}
	return b.mul(b.mul(x, num(0.5)), b.apply("erfc", b.mul(x, num(-math.Sqrt2/2))))
}

// softmaxAxes returns the axis of a softmax; up to version 12 of the operations, it covers all axes from there on.
func (c *onnxCall) softmaxAxes() (value, []int) {
	x := c.arg(0)
	if c.scope.opset >= 13 {
		return x, []int{axisOf(c.int("axis", -1), x.rank())}
	}
	return x, span(axisOf(c.int("axis", 1), x.rank()), x.rank())
}

// span returns the numbers from first to last−1.
func span(first, last int) []int {
	out := []int{}
	for a := first; a < last; a++ {
		out = append(out, a)
	}
	return out
}

func (c *onnxCall) largest(smallest bool) value {
	x := c.arg(0)
	return c.b.largest(x, axisOf(c.int("axis", 0), x.rank()), smallest, c.int("select_last_index", 0) == 1, c.int("keepdims", 1) == 1)
}

func square(b *builder, x value) value { return b.mul(x, x) }

func applied(name string) func(b *builder, x value) value {
	return func(b *builder, x value) value { return b.apply(name, x) }
}

// reducedAxes returns the axes of a reduction, which are an operand since version 13 or 18 and an attribute before. Without any, all axes
// are reduced.
func (c *onnxCall) reducedAxes() (value, []int) {
	x := c.arg(0)
	axes, none := axesOf(c.ints(1, "axes"), x.rank()), c.int("noop_with_empty_axes", 0) == 1
	if len(axes) == 0 && !none {
		axes = span(0, x.rank())
	}
	return x, axes
}

func reduced(name string, before, after func(b *builder, x value) value) onnxOp {
	return func(c *onnxCall) value {
		x, axes := c.reducedAxes()
		if before != nil {
			x = before(c.b, x)
		}
		x = c.b.reduce(name, x, axes, c.int("keepdims", 1) == 1)
		if after != nil {
			x = after(c.b, x)
		}
		return x
	}
}

// choose builds one branch of If, whose condition must be a constant.
func (c *onnxCall) choose() []value {
	if c.arg(0).known == nil {
		panic(errors.New("a branch that depends on the states, use a model whose steps are the same for all"))
	}
	name := "else_branch"
	if c.in[0].known.data[0] != 0 {
		name = "then_branch"
	}
	if a := c.attr(name); a != nil && a.g != nil {
		return c.branch(a.g)
	}
	panic(fmt.Errorf("its %s is missing", name))
}

// likelihood returns minus the log-probability of the labels [batch, …] under p [batch, classes, …], perhaps with weights [classes].
func (c *onnxCall) likelihood(p value) value {
	b, labels := c.b, c.arg(1)
	wide := b.reshape(labels, slices.Insert(slices.Clone(labels.dims()), 1, 1)...)
	row := slices.Repeat([]int{1}, p.rank())
	row[1] = p.dims()[1]
	counts := b.convert(b.compare("eq", wide, b.iota(integer, 1, row...)), float)
	if a := c.attr("ignore_index"); a != nil {
		counts = b.where(b.compare("eq", wide, constant(scalar(integer, float64(a.i)))), num(0), counts)
	}
	if c.has(2) {
		counts = b.mul(counts, b.reshape(c.in[2], row...))
	}
	loss := b.apply("neg", b.reduce("sum", b.mul(counts, p), []int{1}, false))
	all := span(0, loss.rank())
	switch r := c.text("reduction", "mean"); r {
	case "none":
		return loss
	case "sum":
		return b.reduce("sum", loss, all, false)
	case "mean":
		return b.div(b.reduce("sum", loss, all, false), b.reduce("sum", counts, span(0, p.rank()), false))
	default:
		panic(fmt.Errorf("reduction %s", r))
	}
}

func (c *onnxCall) topK() []value {
	x := c.arg(0)
	return c.b.topK(x, x, axisOf(c.int("axis", -1), x.rank()), int(c.number(1, "number")), c.int("largest", 1) == 0)
}
