package sweep

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// search searches for good settings and learns from earlier trainings, with a tree-structured Parzen estimator (Bergstra et al. 2011,
// "Algorithms for Hyper-Parameter Optimization"). It splits the tried settings into a better part and the rest, and next tries values that
// are likely in the better part and unlikely in the rest, for each setting separately.
//
// The next settings depend only on the seed, the number of the training, and the results of earlier trainings.
type search struct {
	Settings []setting
	Seed     uint64
}

// Tried is a combination of settings with its result.
type Tried struct {
	Values []string // one value for each setting of the search
	Result float64  // smaller is better; +Inf for a training run that failed or was stopped
}

const (
	wordsAgain = 4   // every fourth training chooses words at random
	candidates = 24  // number of candidates drawn from the better part; the most promising one is tried
	betterPart = 0.2 // share of the tried settings
)

// start is how many combinations are drawn at random before the estimator is used.
func (s search) start() int {
	n := 4
	for _, setting := range s.Settings {
		if setting.several() {
			n++
		}
	}
	return n
}

// Next returns the settings to try after those in tried, one value for each setting. Increase attempt to get another answer if the last one
// was not usable.
func (s search) Next(tried []Tried, attempt int) []string {
	out := make([]string, len(s.Settings))
	uniform := func(i, k int) float64 {
		return rng.Uniform(s.Seed, rng.Settings, uint64(len(tried)), uint32(i), uint32(1+attempt*(2*candidates+1)+k))
	}
	order := slices.Clone(tried)
	slices.SortStableFunc(order, func(a, b Tried) int {
		switch {
		case a.Result < b.Result:
			return -1
		case a.Result > b.Result:
			return 1
		}
		return 0
	})
	better := int(math.Ceil(betterPart * float64(len(order))))
	for i, setting := range s.Settings {
		// A word that was tried early together with bad numbers would never be tried again, so sometimes all words get a chance.
		again := setting.Range == nil && len(tried)%wordsAgain == 0
		if !setting.several() || len(tried) < s.start() || again {
			out[i] = setting.draw(uniform(i, 0))
			continue
		}
		good, rest := setting.density(order[:better], i), setting.density(order[better:], i)
		best := math.Inf(-1)
		for k := range candidates {
			at := good.draw(uniform(i, 2*k+1), uniform(i, 2*k+2))
			if gain := math.Log(good.at(at)) - math.Log(rest.at(at)); gain > best {
				best, out[i] = gain, setting.draw(1-at)
			}
		}
	}
	return out
}

// place maps a value of a setting to [0, 1), as the inverse of draw; false for a value that the setting does not have.
func (s setting) place(value string) (float64, bool) {
	if s.Range == nil {
		i := slices.Index(s.Values, value)
		return (float64(i) + 0.5) / float64(len(s.Values)), i >= 0
	}
	v, err := strconv.ParseFloat(value, 64)
	r := *s.Range
	if err != nil || v < r.From || v > r.To {
		return 0, false
	}
	if r.Whole {
		r.From, r.To = r.From-0.5, r.To+0.5
	}
	u := (v - r.From) / (r.To - r.From)
	if r.Log {
		u = (math.Log(v) - math.Log(s.Range.From)) / (math.Log(s.Range.To) - math.Log(s.Range.From))
	}
	return min(u, math.Nextafter(1, 0)), true
}

// parzen is a density on [0, 1): a mixture of a uniform part and a bell around each tried value. For words, it is a probability for each.
type parzen struct {
	places []float64 // sorted tried values
	widths []float64 // widths of the bells
	words  int       // number of words; 0 for a range
}

func (s setting) density(of []Tried, i int) parzen {
	p := parzen{}
	for _, t := range of {
		if u, has := s.place(t.Values[i]); has {
			p.places = append(p.places, u)
		}
	}
	if s.Range == nil {
		p.words = len(s.Values)
		return p
	}
	// The width of a bell is the distance to the farther neighbour, as in the paper. It is larger if few values were tried, so that the
	// search does not stay in one region.
	slices.Sort(p.places)
	minWidth := 1 / float64(min(100, 1+len(p.places)))
	for k, u := range p.places {
		before, after := 0.0, 1.0
		if k > 0 {
			before = p.places[k-1]
		}
		if k+1 < len(p.places) {
			after = p.places[k+1]
		}
		p.widths = append(p.widths, max(u-before, after-u, minWidth))
	}
	return p
}

// at returns the density at u. It is never 0, since the uniform part counts like one more value.
func (p parzen) at(u float64) float64 {
	sum := 1.0
	for k, v := range p.places {
		if p.words > 0 {
			if math.Floor(u*float64(p.words)) == math.Floor(v*float64(p.words)) {
				sum += float64(p.words)
			}
			continue
		}
		w := p.widths[k]
		inside := (math.Erf((1-v)/(math.Sqrt2*w)) + math.Erf(v/(math.Sqrt2*w))) / 2
		sum += math.Exp(-(u-v)*(u-v)/(2*w*w)) / (math.Sqrt(2*math.Pi) * w * inside)
	}
	return sum / float64(len(p.places)+1)
}

// draw samples from the density with two uniform numbers: a selects the part, b the position in it.
func (p parzen) draw(a, b float64) float64 {
	part := int((1 - a) * float64(len(p.places)+1))
	if part == len(p.places) {
		return 1 - b
	}
	v := p.places[part]
	if p.words > 0 {
		return v
	}
	// Invert the cumulative distribution of the bell, truncated to [0, 1).
	w := p.widths[part]
	lo, hi := math.Erf(-v/(math.Sqrt2*w)), math.Erf((1-v)/(math.Sqrt2*w))
	return min(max(v+math.Sqrt2*w*math.Erfinv(lo+(1-b)*(hi-lo)), 0), math.Nextafter(1, 0))
}

// Search trains until the time budget is spent, each time with the settings that look best after the earlier trainings. Time of earlier
// searches in the folder counts. It does not start a training that would probably exceed the budget, judging by the others, but finishes a
// started one. If there are finitely many combinations, it ends when all were tried.
func (p *Plan) Search(ctx context.Context, o Options, budget time.Duration) (_ *Result, err error) {
	leave, err := p.enter()
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, leave()) }()
	race := newRace()
	for _, t := range p.Trials {
		race.enter(t, p.Folder(t))
	}
	parallel := max(1, o.Parallel)
	for {
		left := p.Left(o.StopEarly)
		if len(left) == 0 {
			if p.spent()/time.Duration(parallel)+p.each()*time.Duration(p.countSeeds()) > budget {
				break
			}
			for range parallel {
				trials, err := p.propose(o.By)
				if err != nil {
					return nil, err
				}
				left = append(left, trials...)
			}
		}
		if len(left) == 0 { // all combinations were tried
			break
		}
		if err := p.write(); err != nil {
			return nil, err
		}
		if err := p.run(ctx, left, o, race); err != nil {
			return nil, err
		}
	}
	return p.result(ctx, o.By)
}

// spent is the total time of the trainings.
func (p *Plan) spent() (d time.Duration) {
	for _, t := range p.Trials {
		d += time.Duration(t.Took * float64(time.Second))
	}
	return d
}

// each is the average time of a training; 0 before the first.
func (p *Plan) each() time.Duration {
	ended := 0
	for _, t := range p.Trials {
		if t.Took > 0 {
			ended++
		}
	}
	return p.spent() / time.Duration(max(1, ended))
}

// countSeeds returns the number of trainings of one setting.
func (p *Plan) countSeeds() int {
	return len(repeat(p.search.Settings, make([]string, len(p.search.Settings))))
}

// propose adds the trials of the next setting of a search; none if nothing new was found.
func (p *Plan) propose(by string) ([]*Trial, error) {
	ranked, err := p.rank(by)
	if err != nil {
		return nil, err
	}
	var tried []Tried
	for _, setting := range ranked.Settings {
		one := Tried{Result: math.Inf(1)}
		if setting.Rank > 0 {
			one.Result = float64(setting.Rank)
		}
		for _, s := range p.search.Settings {
			one.Values = append(one.Values, ranked.TrialOf(setting.Runs[0]).Value(s.Key))
		}
		tried = append(tried, one)
	}
	slices.SortStableFunc(tried, func(a, b Tried) int {
		return strings.Compare(strings.Join(a.Values, "\n"), strings.Join(b.Values, "\n"))
	})
	trials, err := p.find(tried, map[string]error{})
	if err != nil {
		return nil, err
	}
	first := len(p.Trials)
	for _, t := range trials {
		p.Trials = append(p.Trials, t)
		if err := p.adopt(len(p.Trials) - 1); err != nil {
			return nil, err
		}
		t.Config = p.withKeptExports(t.Config)
	}
	return p.Trials[first:], nil
}

// find returns the trials of a new setting that is a valid experiment, one for each seed. It returns none if all candidates had been tried,
// and an error if none was valid. Settings that a trial does not read go into unread, as in load.
func (p *Plan) find(tried []Tried, unread map[string]error) (trials []*Trial, fault error) {
	for attempt := 0; attempt < 200 && len(trials) == 0; attempt++ {
		for _, set := range repeat(p.search.Settings, p.search.draw(tried, attempt)) {
			cfg, left, err := p.load(set, unread)
			if err != nil {
				fault = fmt.Errorf("with --set %s: %w", strings.Join(set, " --set "), err)
				continue
			}
			if fault = nil; slices.ContainsFunc(p.Trials, func(o *Trial) bool { return slices.Equal(o.Set, left) }) {
				continue
			}
			steps, err := p.models.steps(cfg)
			if err != nil {
				fault = fmt.Errorf("with --set %s: %w", strings.Join(left, " --set "), err)
				continue
			}
			trials = append(trials, &Trial{Set: left, State: Waiting, Config: cfg, Steps: steps})
		}
	}
	if len(trials) > 0 {
		return trials, nil
	}
	return nil, fault
}

// draw is [search.Next] in the form of --set.
func (s search) draw(tried []Tried, attempt int) []string {
	set := s.Next(tried, attempt)
	for i, setting := range s.Settings {
		set[i] = setting.set(set[i])
	}
	return set
}

// begin makes the first trials of a search, and checks that its settings are read by some training.
func (p *Plan) begin() (err error) {
	const examples = 16 // of the recipes that the search will meet
	var combinations [][]string
	for attempt := range examples {
		combinations = append(combinations, p.search.draw(nil, attempt))
	}
	p.index.Split = p.chooseSplit(combinations)
	unread := map[string]error{}
	if p.Trials, err = p.find(nil, unread); err != nil {
		return err
	}
	for key, fault := range unread {
		if p.search.alone(key) {
			return fault
		}
	}
	return nil
}

// alone reports whether a key is always read, because no other setting of the search chooses a kind.
func (s search) alone(key string) bool {
	return !slices.ContainsFunc(s.Settings, func(o setting) bool {
		return o.Key != key && o.Range == nil && len(o.Values) > 1
	})
}

// remember adds the trials of earlier searches in the folder.
func (p *Plan) remember() error {
	for _, old := range p.index.Trials {
		if slices.Contains(p.Trials, old) || !slices.ContainsFunc(p.search.Settings, func(s setting) bool { return old.Value(s.Key) != "" }) {
			continue
		}
		if err := p.reload(old); err != nil {
			return fmt.Errorf("training %02d of %s: %w", old.Number, p.dir, err)
		}
		old.Config.Name = fmt.Sprintf("%s-%02d", old.Config.Name, old.Number)
		if err := p.updateState(old); err != nil {
			return err
		}
		p.Trials = append(p.Trials, old)
	}
	return nil
}
