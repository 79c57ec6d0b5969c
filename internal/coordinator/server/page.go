package server

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/report"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// pageHub serves the live page; it starts when the first client watches.
type pageHub struct {
	compare dashboard.Comparer

	mu     sync.Mutex
	hub    *dashboard.Hub
	closed bool
}

func (p *pageHub) of(s *Server) (*dashboard.Hub, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closed {
		return nil, api.Errorf(api.Unavailable, "coordinator %s is shutting down", s.name)
	}
	if p.hub == nil {
		p.hub = dashboard.NewHub(board{s, specs{}}, evaluate.KeyFigures(), p.compare)
	}
	return p.hub, nil
}

func (p *pageHub) close() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.closed = true
	if p.hub != nil {
		p.hub.Close()
	}
}

// pageFile returns the page or one of its files. They contain no data of experiments.
func (c *call) pageFile() (any, error) {
	if !dashboard.ServeFile(c.w, c.r, c.r.PathValue("file"), c.listReachable(c.r)...) {
		return nil, &api.Error{Code: api.NotFound, Message: fmt.Sprintf("no such path %s", c.r.URL.Path), Next: dashboard.PagePath + " is the page"}
	}
	return handled{}, nil
}

// live sends the current state and later changes to the page, as far as the token allows, and as long as it is valid.
func (c *call) live() (any, error) {
	hub, err := c.page.of(c.Server)
	if err != nil {
		return nil, err
	}
	runs := c.r.URL.Query()["run"]
	for _, name := range runs {
		if err := c.mayTouch(name); err != nil {
			return nil, err
		}
	}
	ctx, hangUp := context.WithCancel(c.r.Context())
	defer hangUp()
	still := func() bool {
		if !c.node.Leads() { // the page will ask again, and find the new leader
			hangUp()
			return true
		}
		err := c.recheck()
		if _, stale := errors.AsType[staleError](err); stale { // the token may be valid, so the page must not ask for another
			hangUp()
			return true
		}
		return err == nil
	}
	if c.r.Header.Get("Authorization") == "" {
		c.w.Header().Set("Kelvin-Person", url.QueryEscape(c.token.Name))
	}
	c.w.Header().Set(coordinatorsHeader, c.listOrigins(ctx).Encode())
	if err := hub.Stream(c.w, c.r.WithContext(ctx), dashboard.Viewer{Runs: runs, May: c.may, Still: still, Notes: c.token.Scope >= ledger.Operate && c.token.Scope != ledger.Join}); err != nil {
		c.w.Header().Set("Retry-After", "10")
		return nil, api.Errorf(api.Unavailable, "%v", err)
	}
	return handled{}, nil
}

// board provides the page with the data of a leading coordinator, the same objects that clients get. It implements [dashboard.Source]; the
// id of a run is the name of the experiment.
type board struct {
	*Server
	specs specs
}

// specs has the settings of experiments, by name. Each text is parsed only once.
type specs map[string]parsedSpec

type parsedSpec struct {
	text, dir  string
	settings   map[string]string
	experiment *dashboard.Experiment
}

// take parses new texts.
func (s specs) take(all []ledger.Experiment) {
	there := make(map[string]bool, len(all))
	for _, e := range all {
		there[e.Name] = true
		if known, has := s[e.Name]; has && known.text == string(e.Spec) && known.dir == e.Dir {
			continue
		}
		path, text := filepath.Join(e.Dir, e.Name+".yaml"), string(e.Spec)
		parse := func() (*experiment.Config, error) { return recipes.Parse(path, []byte(text), nil) }
		s[e.Name] = parsedSpec{text, e.Dir, report.SettingsMap(e.Spec), &dashboard.Experiment{Config: sync.OnceValues(parse)}}
	}
	maps.DeleteFunc(s, func(name string, _ parsedSpec) bool { return !there[name] })
}

// asked calls the handler of an operation, for an experiment or without one, and returns its result.
func asked[T any](ctx context.Context, s *Server, do func(*call) (any, error), experiment string) (out T, err error) {
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, "/?consistency="+api.Stale, nil)
	if err != nil {
		return out, err
	}
	r.SetPathValue("name", experiment)
	answer, err := do(&call{Server: s, route: &route{where: byWish}, r: r})
	if err != nil {
		return out, err
	}
	return answer.(T), nil
}

// Runs implements [dashboard.Source].
func (b board) Runs(ctx context.Context) (out []dashboard.Run, err error) {
	list, err := asked[api.List[api.Experiment]](ctx, b.Server, (*call).listExperiments, "")
	if err != nil {
		return nil, err
	}
	if _, _, err := b.node.View(ctx, consensus.Stale, func(st *ledger.State) { b.specs.take(st.Experiments()) }); err != nil {
		return nil, err
	}
	for _, e := range list.Items {
		row := rowOf(e)
		spec := b.specs[e.Name]
		row.Details = &dashboard.Details{Why: e.Message, Summary: e.Summary, Settings: spec.settings, Experiment: spec.experiment, Note: dashboard.Note{Text: e.Note, Tags: e.Tags.List()}}
		for key, value := range e.Labels.Map() {
			if key == api.SweepLabel {
				row.Details.Sweep = value
				continue
			}
			row.Details.Labels = append(row.Details.Labels, strings.TrimSuffix(key+"="+value, "="))
		}
		slices.Sort(row.Details.Labels)
		out = append(out, row)
	}
	return out, nil
}

func rowOf(e api.Experiment) dashboard.Run {
	return dashboard.Run{ID: e.Name, Name: e.Name, Phase: e.ShownPhase(), Step: int(e.Step), Steps: progress.KnownSteps(int(e.Steps)), Started: e.Created}
}

// Watch implements [dashboard.Source].
func (b board) Watch(_ context.Context, name string) (dashboard.Watch, error) {
	return &boardWatch{board: b, name: name}, nil
}

// boardWatch follows one experiment for the page.
type boardWatch struct {
	board
	name   string
	id     ledger.ID // of the experiment that has the name now
	spec   string    // the settings from which about was made
	about  *dashboard.About
	step   int64  // of the last record
	event  uint64 // index of the last one
	driver *dashboard.Live
	photos dashboard.Watch // of the driver's pictures; nil if no driver runs here
	watch  *progress.Watch // finds problems in the records
	shown  uint64          // index of the cut whose pictures were shown last without a driver

	members []dashboard.Member // coordinators
	looked  time.Time          // when members was read
}

// Close implements [dashboard.Watch].
func (w *boardWatch) Close() {
	if w.photos != nil {
		w.photos.Close()
	}
}

// Next implements [dashboard.Watch].
func (w *boardWatch) Next(ctx context.Context) (u dashboard.Update, err error) {
	var e ledger.Experiment
	var found bool
	if _, _, err := w.node.View(ctx, consensus.Stale, func(st *ledger.State) { e, found = st.Experiment(w.name) }); err != nil {
		return u, err
	}
	if !found {
		return u, api.Errorf(api.NotFound, "no experiment %q", w.name)
	}
	if e.ID != w.id { // another experiment has the name by now
		u.Replaced = w.watch != nil
		w.id, w.spec, w.step, w.event, w.shown = e.ID, "", -1, 0, 0
		w.watch = evaluate.NewWatch(nil, nil)
	}
	if spec := string(e.Spec); spec != w.spec {
		w.spec = spec
		w.about = &dashboard.About{Settings: report.SettingsOf(e.Spec, e.Dir)}
	}
	u.Records, _ = w.work.Metrics(e.ID, w.step)
	for _, line := range u.Records {
		if rec, err := runlog.ParseRecord(line); err == nil {
			w.watch.See(&rec)
		}
	}
	if n := len(u.Records); n > 0 {
		var last struct{ Step int64 }
		if err := json.Unmarshal(u.Records[n-1], &last); err != nil {
			return u, fmt.Errorf("metrics of %s: %w", w.name, err)
		}
		w.step = last.Step
	}
	events, err := asked[api.List[api.Event]](ctx, w.Server, (*call).listEvents, w.name)
	if err != nil {
		return u, err
	}
	for _, event := range events.Items {
		if event.Index > w.event {
			w.event = event.Index
			u.Events = append(u.Events, dashboard.Event{At: event.At, Reason: event.Title(), Text: event.Text})
		}
	}
	row := w.experiment(e)
	state := dashboard.State{Run: rowOf(row), Message: row.Message}
	if ladder, err := asked[api.Ladder](ctx, w.Server, (*call).getLadder, w.name); err == nil { // there is none before the first step
		state.Ladder = &dashboard.Ladder{Step: int(ladder.Step)}
		for _, rung := range ladder.Rungs {
			state.Ladder.Betas = append(state.Ladder.Betas, rung.Beta)
			if rung.ModelStep != nil {
				state.Ladder.RungSteps = append(state.Ladder.RungSteps, *rung.ModelStep)
			}
		}
	}
	if ev := row.Evaluation; ev != nil {
		state.Verdict = ev.Sentences
	}
	state.Troubles = w.watch.Shown()
	if state.Members, err = w.replicas(ctx, row); err != nil {
		return u, err
	}
	state.Members = append(state.Members, w.coordinators(ctx)...)
	for _, c := range allCuts(e) {
		cut := dashboard.Cut{Step: int(c.Step), At: c.At, Bytes: cutOf(c).Bytes}
		if e.Refused != nil && c.Index == e.Refused.Index {
			cut.Note = "refused"
		}
		state.Cuts = append(state.Cuts, cut)
	}
	u.State = &state
	w.pictures(ctx, e.ID, &u)
	if w.photos == nil {
		u.Pictures = w.kept(ctx, e)
	}
	u.About = w.about
	return u, nil
}

// replicas returns the replicas with a lease, those of a process as one machine. If a waiting experiment has none, it returns what the experiment waits for.
func (w *boardWatch) replicas(ctx context.Context, e api.Experiment) (out []dashboard.Member, err error) {
	list, err := asked[api.List[api.Replica]](ctx, w.Server, (*call).listReplicas, w.name)
	machines := map[string]int{} // places in out, by process
	for _, r := range list.Items {
		m := dashboard.Member{Name: r.Name, Kind: "replica", State: r.State, Device: strings.TrimSpace(r.Platform + " " + r.Device), Work: "no shard"}
		if n := len(r.Shards); n > 0 {
			m.Work = strings.Trim(strings.ReplaceAll(fmt.Sprint(r.Shards), " ", ", "), "[]")
			m.Work = map[bool]string{true: "shard ", false: "shards "}[n == 1] + m.Work
		}
		if r.State == api.Standby {
			m.Waits = "for shards"
		}
		if r.Slow {
			m.Work += " (slow)"
		}
		if r.Process != "" {
			m.Name, m.Kind, m.Work = r.Process, "machine", fmt.Sprintf("card %s: %s", strings.TrimPrefix(r.Name, r.Process+"-"), m.Work)
			if i, shown := machines[r.Process]; shown {
				out[i].Work += "; " + m.Work
				if out[i].State == api.Standby {
					out[i].State, out[i].Waits = m.State, m.Waits
				}
				continue
			}
			machines[r.Process] = len(out)
		}
		out = append(out, m)
	}
	if len(out) == 0 && (e.Phase == api.Waiting || e.Phase == api.Queued) {
		out = append(out, dashboard.Member{Name: e.Name, Kind: "experiment", State: e.Phase, Work: fmt.Sprintf("%d shards", e.Shards), Waits: e.Message})
	}
	return out, err
}

// membersEvery is the time between two reads of the coordinators' state.
const membersEvery = 3 * time.Second

func (w *boardWatch) coordinators(ctx context.Context) []dashboard.Member {
	if time.Since(w.looked) < membersEvery {
		return w.members
	}
	w.looked = time.Now()
	list, err := asked[api.List[api.Member]](ctx, w.Server, (*call).listMembers, "")
	if err != nil {
		return w.members // keep the last ones
	}
	w.members = nil
	for _, m := range list.Items {
		one := dashboard.Member{Name: m.Name, Kind: "coordinator", State: m.Role, Work: "keeps the checkpoints and the log", Waits: m.Message}
		if m.Leader {
			one.State, one.Work = "leader", "leads the replicas, keeps the checkpoints and the log"
		}
		w.members = append(w.members, one)
	}
	return slices.Clip(w.members)
}

// pictured is implemented by a [Work] whose drivers make pictures of the model while a page is open. The id of the run is that of the
// experiment. Page returns nil if no driver of the experiment runs here.
type pictured interface {
	Page(exp ledger.ID) *dashboard.Live
}

var _ pictured = (*drivers)(nil)

// pictures adds the pictures that the driver has made, and the walkers.
func (w *boardWatch) pictures(ctx context.Context, id ledger.ID, u *dashboard.Update) {
	var live *dashboard.Live
	if work, ok := w.work.(pictured); ok {
		live = work.Page(id)
	}
	if live != w.driver {
		w.Close()
		w.driver, w.photos = live, nil
		if live != nil {
			w.photos, _ = live.Watch(ctx, id.String()) // the driver has registered this run at its start
		}
	}
	if w.photos == nil {
		return
	}
	more, err := w.photos.Next(ctx)
	if err != nil {
		return
	}
	u.Pictures = more.Pictures
	if ladder := more.State.Ladder; ladder != nil { // it has the walkers
		u.State.Ladder = ladder
	}
	if data := more.About.Data; data != nil && data != w.about.Data {
		w.about = &dashboard.About{Settings: w.about.Settings, Data: data}
	}
}

const (
	shownPages = 8               // files of pictures to read, the last ones; they have more pictures than the page keeps
	keptWait   = 2 * time.Second // longest wait for pictures from another coordinator, during which the page gets no other messages
)

// kept returns the pictures in the last cut of an experiment, once for each cut, for experiments that are not training now.
func (w *boardWatch) kept(ctx context.Context, e ledger.Experiment) (out []dashboard.Picture) {
	if len(e.Cuts) == 0 || e.Cuts[len(e.Cuts)-1].Index == w.shown {
		return nil
	}
	cut := e.Cuts[len(e.Cuts)-1]
	w.shown = cut.Index
	ctx, done := context.WithTimeout(ctx, keptWait)
	defer done()
	var pages []ledger.Part // parts are in the order of their steps
	for _, p := range cut.Parts {
		if strings.HasPrefix(p.Name, coordinator.FramesPart) {
			pages = append(pages, p)
		}
	}
	for _, p := range pages[max(0, len(pages)-shownPages):] {
		page, err := w.node.Blob(ctx, p.Digest)
		if err != nil {
			return out // an export reports the problem
		}
		frames, err := report.UnpackFrames(page)
		if err != nil {
			return out
		}
		for _, l := range frames {
			out = append(out, l.Picture())
		}
	}
	if len(out) > 0 {
		return out
	}
	if i := slices.IndexFunc(cut.Parts, func(p ledger.Part) bool { return p.Name == coordinator.PicturePart }); i >= 0 {
		var picture dashboard.Picture
		if data, err := w.node.Blob(ctx, cut.Parts[i].Digest); err == nil && json.Unmarshal(data, &picture) == nil {
			out = append(out, picture)
		}
	}
	return out
}
