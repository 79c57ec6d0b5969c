package tempering

import (
	"encoding/json"
	"fmt"
	"math"
	"reflect"
	"strconv"

	"github.com/kelvin-ebm/kelvin/internal/support/advice"
)

// Round is the summary of one round of scans of a fixed distribution: one ladder, one set of parameters and step sizes. Runs store it.
// Unknown numbers are NaN, and null in JSON; infinite numbers are "inf" and "-inf" in JSON.
type Round struct {
	Number     int    `json:"number"`
	Kind       string `json:"kind"` // adapt: the ladder moves after it; measure: ladder and step sizes are frozen
	Scans      int    `json:"scans"`
	Ladders    int    `json:"ladders"`
	ChainSteps int    `json:"chain_steps"` // steps of the explorer in a scan
	Path       string `json:"path"`
	Schedule   string `json:"schedule"`
	Explorer   string `json:"explorer"`
	Slices     int    `json:"slices,omitempty"` // sweeps of slice steps between those of the explorer, sampler.slices
	Reference  string `json:"reference"`

	// Flags is set if flags of a command set the sampler and the ladder, and no experiment: a verdict then names flags.
	Flags      bool `json:"flags,omitempty"`
	Unadjusted bool `json:"unadjusted,omitempty"` // the explorer has no Metropolis test
	Settles    bool `json:"settles,omitempty"`    // its chains move to some place and end there
	Discrete   bool `json:"discrete,omitempty"`   // it moves bits and categories
	// SingleMatrices is set if the energy factorises matrices in float32.
	SingleMatrices bool `json:"single_matrices,omitempty"`

	Betas     []float64 `json:"betas"`                // [K]
	RungSteps []int     `json:"rung_steps,omitempty"` // on a path of past models: the training steps of the rungs, -1 for the reference, [K]
	Sigmas    []float64 `json:"sigmas,omitempty"`     // on the path noise: the levels of the rungs in the units of the states, [K]
	StepSizes []float64 `json:"step_sizes"`           // [K]

	Rejections   []float64 `json:"rejections"`    // [K−1]
	Attempts     uint64    `json:"attempts"`      // of the pair with the fewest attempts
	Accept       []float64 `json:"accept"`        // acceptance of the explorer, [K]; 1 on a rung of independent draws
	TargetAccept float64   `json:"target_accept"` // the target of the step sizes; 0: none
	RhoV         []float64 `json:"rho_v"`         // correlation of V before and after exploration, [K]
	Overlap      []float64 `json:"overlap"`       // of the energies of neighbours, [K−1], see [Record.Overlap]

	// Old is the number of walkers per ladder that have not been drawn on rung 0 since counting began; 0 if it is not known.
	Old float64 `json:"old,omitempty"`

	Restarts          uint64  `json:"restarts"` // over all ladders
	Trips             uint64  `json:"trips"`
	TripRate          float64 `json:"trip_rate"`           // round trips per scan and ladder
	PredictedTripRate float64 `json:"predicted_trip_rate"` // what the rejection rates allow
	TripRateBound     float64 `json:"trip_rate_bound"`     // 1/(2+2Λ): with many rungs

	Barrier           float64   `json:"barrier"` // Λ
	BarrierLowerBound bool      `json:"barrier_lower_bound"`
	RejectionSum      float64   `json:"rejection_sum"`
	SuggestedRungs    int       `json:"suggested_rungs"`
	LambdaAt          []float64 `json:"lambda_at"`      // a grid of β
	LambdaDensity     []float64 `json:"lambda_density"` // the local barrier λ there
	LambdaBarrier     []float64 `json:"lambda_barrier"` // Λ(β) there

	LogZ      *LogZ              `json:"log_z"`       // nil if it was not measured
	LogZFault string             `json:"log_z_fault"` // why the requested log Z could not be measured
	RHat      map[string]float64 `json:"r_hat"`       // split R̂ over the ladders on the target rung, by statistic: energy, norm, projection_0, …
	ESS       map[string]float64 `json:"ess"`         // effective samples of the target rung over all ladders, by statistic

	Known []Comparison `json:"known,omitempty"` // known values of the target distribution, with the results of the target chains
	// Halves compares the two halves of a measuring round on the path noise; nil for other rounds, and with too few scans or ladders.
	Halves *Halves `json:"halves,omitempty"`
	// Elsewhere has the result for ladders whose target chains began in other places; nil if there were none.
	Elsewhere *Elsewhere `json:"elsewhere,omitempty"`
	// Subfamilies has the parts of the states if each had ladders of its own; else nil. They decide the verdict, LogZ is that of their sum
	// (except for its Rungs), and all other fields describe the part with most of the mass.
	Subfamilies []Subfamily `json:"subfamilies,omitempty"`
	// Checks has findings that need more than the chains, such as a search for modes. A text may end in "; do: " and what helps.
	Checks []Finding `json:"checks,omitempty"`
	// CheckCodes has the code of each of Checks, see [Round.AddCheck]; it may be shorter.
	CheckCodes []string `json:"check_codes,omitempty"`
	// CheckFindings has each of Checks as data; it may be shorter.
	CheckFindings []advice.Finding `json:"check_findings,omitempty"`
	// Divergences is the number of trajectories of the target rung whose Hamiltonian rose by more than 1000. Only rounds with Search count them.
	Divergences uint64 `json:"divergences,omitempty"`
	// Search says where modes were looked for, if the sampler has chosen reference, ladder and steps by itself; otherwise it is nil.
	Search *Search `json:"search,omitempty"`
	// Temperatures has log Z along a ladder of temperatures, for a round along past models; nil if it is not known.
	Temperatures *OtherPath `json:"temperatures,omitempty"`

	Up          []float64 `json:"up"`    // [K] share of the walkers that last saw rung 0, see [Ensemble.UpFraction]
	Index       [][]int32 `json:"index"` // rung of up to 16 walkers, by scan
	IndexStride int       `json:"index_stride"`
	Stuck       int       `json:"stuck"`      // walkers that stayed on one rung for more than 10K scans
	MedianAge   uint64    `json:"median_age"` // scans since the last restart of a column
	P95Age      uint64    `json:"p95_age"`
	NonFinite   uint64    `json:"non_finite"` // swap ratios and proposals that were not finite

	Histograms []Histogram `json:"histograms"` // of each rung's V or energy

	Seconds   float64 `json:"seconds"`  // of the round
	SwapP50   float64 `json:"swap_p50"` // milliseconds a sweep
	SwapP99   float64 `json:"swap_p99"`
	Gradients uint64  `json:"gradients"` // gradients of the energy
}

// Search describes a search for the modes of a distribution.
type Search struct {
	Region   string `json:"region"`              // where it started, in words
	Modes    int    `json:"modes"`               // isolated minima of the energy with at least 0.1 % of the mass
	Ridges   bool   `json:"ridges,omitempty"`    // there is also mass around minima that are not isolated
	Arrivals uint64 `json:"arrivals"`            // states that came from the wide reference to the target during the round
	CutShort bool   `json:"cut_short,omitempty"` // the time ran out before it ended
	// Basin is the share of the prior, or of the bounds, that the basin of a mode must fill so that 19 of 20 searches hit it; 0 if it is not known.
	Basin float64 `json:"basin,omitempty"`
	// Calls is the number of points at which the whole sampling has evaluated the energy, if it had no gradients or a limit of calls.
	Calls uint64 `json:"calls,omitempty"`
}

// String returns a phrase such as "18 modes, searched within the bounds".
func (s *Search) String() string {
	found := number(s.Modes, "mode")
	switch {
	case s.Modes == 0:
		found = "a ridge, plateau or funnel"
	case s.Ridges:
		found += " and a ridge"
	}
	found += ", searched " + s.Region
	if s.Basin > 0 {
		found += fmt.Sprintf(" (modes that attract under %.2g %% of it may be missed)", 100*s.Basin)
	}
	if s.Calls > 0 {
		found += fmt.Sprintf(", %d calls in all", s.Calls)
	}
	return found
}

// MixtureReference is the name of a reference that is a mixture of normal distributions, fitted to the rows or to the chains.
const MixtureReference = "mixture"

// Sampler names the explorer, with the slice steps between its own.
func (r *Round) Sampler() string {
	if r.Slices > 0 {
		return r.Explorer + " with slice steps"
	}
	return r.Explorer
}

// Fresh reports whether rung 0 is drawn from the reference, and not explored.
func (r *Round) Fresh() bool {
	return r.Path == "linear" || r.Path == PathTrajectory || r.Path == PathNoise
}

// biased reports whether the step size of the explorer changes the distribution. For chains that settle, only a known distribution can be
// compared.
func (r *Round) biased() bool { return r.Unadjusted && !r.Settles }

// SwapAccept returns the share of accepted swaps of each pair, [K−1]; nil without pairs.
func (r *Round) SwapAccept() (accept []float64) {
	for _, x := range r.Rejections {
		accept = append(accept, 1-x)
	}
	return accept
}

// Header names the columns of the table of rounds, a row of which Row is; with a border it is at most 120 characters wide.
func (r *Round) Header() []string {
	return []string{"scans", "restarts", "eff.", "Λ", "rungs", "swap α", "log Z: F, BAR, R", "accept", "ρ_V", "s/scan", "swap ms"}
}

// Row returns the numbers of the round: scans, restarts, measured and predicted rate of round trips, the barrier, the number of rungs and
// the number that suits the barrier, least and mean acceptance of the pairs, log Z by the forward, the bridge and the reverse estimate,
// least and mean acceptance of the explorer, the largest correlation of V through an exploration, seconds per scan, and the median time of
// a swap sweep.
func (r *Round) Row() []string {
	explorer := r.Accept
	if r.Fresh() && len(explorer) > 1 {
		explorer = explorer[1:]
	}
	barrier := cell(2, r.Barrier)
	if r.BarrierLowerBound {
		barrier = "≥" + barrier
	}
	z := "–"
	if r.LogZ != nil {
		digits := len(strconv.Itoa(int(math.Abs(r.LogZ.Bridge)))) // five in all at most
		decimals := max(min(decimalsOf(r.LogZ.BridgeErr), 3, 5-digits), 0)
		z = cell(decimals, r.LogZ.Forward) + " " + cell(decimals, r.LogZ.Bridge) + " " + cell(decimals, r.LogZ.Reverse)
	}
	_, rho := largestOf(r.RhoV)
	return []string{
		strconv.Itoa(r.Scans), strconv.FormatUint(r.Restarts, 10), cell(2, r.efficiency()), barrier,
		fmt.Sprintf("%d/%d", len(r.Betas), r.SuggestedRungs), minAndMean(r.SwapAccept()), z, minAndMean(explorer),
		cell(2, rho), significant(r.Seconds / float64(r.Scans)), significant(r.SwapP50),
	}
}

// Yield returns the statistic with the fewest effective samples in the round, their number, and their number per second and per gradient of
// the energy. All are NaN if nothing is known.
func (r *Round) Yield() (statistic string, samples, perSecond, perGradient float64) {
	statistic, samples = largest(r.ESS, -1)
	return statistic, samples, samples / r.Seconds, samples / float64(r.Gradients)
}

// cell returns a number for a table, or a dash for NaN.
func cell(decimals int, x float64) string {
	if math.IsNaN(x) || math.IsInf(x, 0) {
		return "–"
	}
	return strconv.FormatFloat(x, 'f', decimals, 64)
}

func significant(x float64) string {
	if math.IsNaN(x) || math.IsInf(x, 0) {
		return "–"
	}
	if x >= 10 {
		return cell(0, x)
	}
	return fmt.Sprintf("%.2g", x)
}

func minAndMean(v []float64) string {
	if len(v) == 0 {
		return "–"
	}
	_, minimum := smallestOf(v)
	mean, _ := moments(v)
	return cell(2, minimum) + "/" + cell(2, mean)
}

// decimalsOf returns how many decimals to show for a number with the standard error err: two digits of the error, or 2 if it is not known.
func decimalsOf(err float64) int {
	if !(err > 0) || math.IsInf(err, 0) {
		return 2
	}
	return min(max(1-int(math.Floor(math.Log10(err))), 0), 6)
}

// MarshalJSON writes NaN as null, and infinite numbers as "inf" and "-inf".
func (r Round) MarshalJSON() ([]byte, error) { return marshalNullable(r) }

// UnmarshalJSON is the inverse of MarshalJSON. Version 0.1 wrote the name of an explorer without its properties.
func (r *Round) UnmarshalJSON(data []byte) error {
	err := unmarshalNullable(data, r)
	r.Unadjusted = r.Unadjusted || r.Explorer == "langevin"
	r.Settles = r.Settles || r.Explorer == "annealed_langevin"
	r.Discrete = r.Discrete || r.Explorer == "dmala"
	return err
}

// MarshalJSON writes NaN as null, and infinite numbers as "inf" and "-inf".
func (z LogZ) MarshalJSON() ([]byte, error) { return marshalNullable(z) }

// UnmarshalJSON is the inverse of MarshalJSON.
func (z *LogZ) UnmarshalJSON(data []byte) error { return unmarshalNullable(data, z) }

// nullable is a number that is null in JSON if it is NaN, and a word if it is infinite.
type nullable float64

// words has the JSON for numbers that JSON cannot express.
var words = map[string]float64{"null": math.NaN(), `"inf"`: math.Inf(1), `"-inf"`: math.Inf(-1)}

func (x nullable) MarshalJSON() ([]byte, error) {
	switch y := float64(x); {
	case math.IsNaN(y):
		return []byte("null"), nil
	case math.IsInf(y, 1):
		return []byte(`"inf"`), nil
	case math.IsInf(y, -1):
		return []byte(`"-inf"`), nil
	default:
		return json.Marshal(y)
	}
}

func (x *nullable) UnmarshalJSON(data []byte) error {
	if y, is := words[string(data)]; is {
		*x = nullable(y)
		return nil
	}
	return json.Unmarshal(data, (*float64)(x))
}

func marshalNullable[T any](v T) ([]byte, error) {
	out := reflect.New(mirror(reflect.TypeFor[T]()))
	transfer(out.Elem(), reflect.ValueOf(v))
	return json.Marshal(out.Interface())
}

func unmarshalNullable[T any](data []byte, v *T) error {
	in := reflect.New(mirror(reflect.TypeFor[T]()))
	if err := json.Unmarshal(data, in.Interface()); err != nil {
		return err
	}
	transfer(reflect.ValueOf(v).Elem(), in.Elem())
	return nil
}

// mirror returns t with nullable instead of float64 and without methods, so that writing and reading use the same list of fields as the type.
func mirror(t reflect.Type) reflect.Type {
	switch t.Kind() {
	case reflect.Float64:
		return reflect.TypeFor[nullable]()
	case reflect.Pointer:
		return reflect.PointerTo(mirror(t.Elem()))
	case reflect.Slice:
		return reflect.SliceOf(mirror(t.Elem()))
	case reflect.Map:
		return reflect.MapOf(t.Key(), mirror(t.Elem()))
	case reflect.Struct:
		fields := make([]reflect.StructField, t.NumField())
		for i := range fields {
			f := t.Field(i)
			fields[i] = reflect.StructField{Name: f.Name, Type: mirror(f.Type), Tag: f.Tag}
		}
		return reflect.StructOf(fields)
	}
	return t
}

// transfer copies src into dst; one is the mirror of the other.
func transfer(dst, src reflect.Value) {
	switch kind := src.Kind(); {
	case kind == reflect.Float64:
		dst.SetFloat(src.Float())
	case kind == reflect.Struct:
		for i := range src.NumField() {
			transfer(dst.Field(i), src.Field(i))
		}
	case src.Type() == dst.Type():
		dst.Set(src)
	case src.IsNil():
		dst.SetZero()
	case kind == reflect.Pointer:
		dst.Set(reflect.New(dst.Type().Elem()))
		transfer(dst.Elem(), src.Elem())
	case kind == reflect.Slice:
		dst.Set(reflect.MakeSlice(dst.Type(), src.Len(), src.Len()))
		for i := range src.Len() {
			transfer(dst.Index(i), src.Index(i))
		}
	case kind == reflect.Map:
		dst.Set(reflect.MakeMapWithSize(dst.Type(), src.Len()))
		for key, x := range src.Seq2() {
			value := reflect.New(dst.Type().Elem()).Elem()
			transfer(value, x)
			dst.SetMapIndex(key, value)
		}
	}
}
