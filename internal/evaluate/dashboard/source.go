package dashboard

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/support/summary"
)

// Source provides the runs for the page. Only one goroutine calls it, for any number of viewers.
type Source interface {
	// Runs returns all runs. The page lists the newest first.
	Runs(ctx context.Context) ([]Run, error)
	// Watch starts to follow a run.
	Watch(ctx context.Context, id string) (Watch, error)
}

// Watch follows one run while it has viewers.
type Watch interface {
	// Next returns everything new since the last call; at the first call everything. It does not wait.
	Next(ctx context.Context) (Update, error)
	Close()
}

// Update has the changes of a run. Parts that are nil, and an About that is the same as before, have not changed. An Update must not be
// modified afterwards.
type Update struct {
	Replaced bool // another run has the id now, so that all earlier updates are void
	About    *About
	State    *State
	Records  [][]byte // lines of metrics.jsonl, each without its newline. A repeated step replaces the earlier record and all later ones
	Events   []Event
	Pictures []Picture
}

// Run is a row of the list of runs.
type Run struct {
	ID      string    `json:"id"` // for Watch
	Name    string    `json:"name"`
	Phase   string    `json:"phase"` // one word, such as running or finished
	Step    int       `json:"step"`
	Steps   int       `json:"steps"` // in total; 0 if not known
	Started time.Time `json:"started,omitzero"`
	Details *Details  `json:"details,omitempty"` // more about it; nil: not known. Must not be modified
}

// Details has the columns of the table of runs other than name, phase and steps.
type Details struct {
	Why   string `json:"why,omitempty"`   // the reason for the phase: an error, why it ended early, what it waits for
	Sweep string `json:"sweep,omitempty"` // the sweep, or the inner folder, to which the run belongs
	// Summary has all figures that the page shows of the run; nil for a job that is no training.
	Summary  *summary.Run      `json:"summary,omitempty"`
	Settings map[string]string `json:"settings,omitempty"` // all of them, by key
	// Labels were set when the run was submitted, and cannot change. The page shows them as tags.
	Labels []string `json:"labels,omitempty"`
	Note

	// Experiment and Stated are for comparisons, in which a run without an experiment has no part.
	Experiment *Experiment `json:"-"`
	Stated     []string    `json:"-"` // the keys that the user has set; nil if they are not known
}

// Experiment is that of a run. A source keeps it while its text stays the same.
type Experiment struct {
	Dir    string                             // the folder of the run; "" for a job of a cluster
	Config func() (*experiment.Config, error) // parses it at the first call
}

// About has everything that does not change during a run.
type About struct {
	Settings []Setting `json:"settings"`          // of the experiment, including all defaults
	Data     *Sample   `json:"data,omitempty"`    // training rows; nil: not available
	Folder   string    `json:"folder,omitempty"`  // with the run's files
	Command  string    `json:"command,omitempty"` // the command that started the run, quoted for a shell
	Files    []File    `json:"files,omitempty"`   // that can be opened, see [Library]
}

// File is a file of a run.
type File struct {
	Name  string `json:"name"`
	Bytes int64  `json:"bytes"`
}

// Setting is a key of an experiment with its value, as in its YAML.
type Setting struct {
	Key   string `json:"key"`
	Value string `json:"value"`
}

// State is the current state of a run.
type State struct {
	Run
	Message string          `json:"message,omitempty"` // the reason for the phase
	Verdict []string        `json:"verdict"`           // sentences: how good it is, and what is wrong
	Now     json.RawMessage `json:"now,omitempty"`     // a record of the last step, if it is newer than the metrics
	Ladder  *Ladder         `json:"ladder,omitempty"`
	Members []Member        `json:"members,omitempty"`
	Cuts    []Cut           `json:"cuts,omitempty"` // newest last
	// Troubles has the certain and lasting problems of the training.
	Troubles []Trouble `json:"troubles,omitempty"`
}

// Trouble is a problem of a training.
type Trouble struct {
	Key  string `json:"key"`  // such as dead_swaps
	Text string `json:"text"` // the observation, since when, and what to change
}

// Ladder has the positions of the walkers of one ladder at its last steps.
type Ladder struct {
	Betas []float64 `json:"betas"` // β of the rungs, where rung 0 is the hottest
	// RungSteps has the training steps of the models on the rungs, −1 for the reference, if these are earlier models.
	RungSteps []int `json:"rung_steps,omitempty"`
	Step      int   `json:"step"` // of the last row of Walkers
	// Walkers[t][w] is the rung of walker w at the t-th of the last steps.
	Walkers [][]int32 `json:"walkers"`
}

// Member is a process that takes part: a replica or a coordinator.
type Member struct {
	Name   string `json:"name"`
	Kind   string `json:"kind"`  // replica, machine (a process with several) or coordinator
	State  string `json:"state"` // one word
	Work   string `json:"work"`  // its work, such as its shards
	Device string `json:"device,omitempty"`
	// Waits says for what it is waiting; "": nothing, or not known. WaitShare is the share of its time that it waits; nil: not known.
	Waits     string   `json:"waits,omitempty"`
	WaitShare *float64 `json:"wait_share,omitempty"`
}

// Cut is a snapshot from which a run can continue.
type Cut struct {
	Step  int       `json:"step"`
	At    time.Time `json:"at,omitzero"`
	Bytes uint64    `json:"bytes,omitempty"`
	Note  string    `json:"note,omitempty"` // such as that it was refused
}

// Event is something that happened to a run.
type Event struct {
	At     time.Time `json:"at,omitzero"`
	Reason string    `json:"reason,omitempty"` // one word
	Text   string    `json:"text"`
}

// Picture shows the model at one step: states drawn from it, and its landscape.
type Picture struct {
	Step      int        `json:"step"`
	Samples   *Sample    `json:"samples,omitempty"`
	Landscape *Landscape `json:"landscape,omitempty"`
	Charts    []Chart    `json:"charts,omitempty"`
	// Final says that it shows the model that was evaluated, which may have the weights of an earlier step, or be a blend.
	Final bool `json:"final,omitempty"`
}

// Chart shows a model's parameters as images: the couplings of pairs of sites, or the weights of hidden units.
type Chart struct {
	Title string  `json:"title"`
	Image *Images `json:"image"`
}

// Sample is a set of rows: points, images, or lines of sites.
type Sample struct {
	Dim   int       `json:"dim"`             // numbers of a row
	Names []string  `json:"names,omitempty"` // of the columns
	Rows  []float32 `json:"rows,omitempty"`  // [n, Dim]
	Image *Images   `json:"image,omitempty"` // the rows as images, instead of Rows
	Sites *Sites    `json:"sites,omitempty"` // the rows as sites that take one of a few values, instead of Rows
}

// Sites are discrete states.
type Sites struct {
	Sites  int      `json:"sites"`
	Values []string `json:"values"` // names of the values that a site takes
	States []byte   `json:"states"` // [n, Sites], the values of all sites
}

// Images has grey or coloured images of the same size.
type Images struct {
	Channels int    `json:"channels"` // 1, or 3 for red, green and blue
	Height   int    `json:"height"`
	Width    int    `json:"width"`
	Pixels   []byte `json:"pixels"` // [n, channels, height, width], 0 black and 255 white
}

// Landscape is an energy on a grid over a rectangle.
type Landscape struct {
	X       [2]float64 `json:"x"` // from the first column to the last
	Y       [2]float64 `json:"y"` // from the first row to the last, upwards
	Columns int        `json:"columns"`
	Rows    int        `json:"rows"`
	Depth   float64    `json:"depth"`
	Energy  []byte     `json:"energy"` // [Rows, Columns]: 0 the lowest, 255 Depth nats above it or more
	// For a slice of a space with more dimensions: the names of its axes, and states of the target rung and rows of the data, projected
	// onto it, [n, 2] each.
	XLabel string    `json:"x_label,omitempty"`
	YLabel string    `json:"y_label,omitempty"`
	Points []float32 `json:"points,omitempty"`
	Data   []float32 `json:"data,omitempty"`
}

// Library is a source whose runs have files that people can open.
type Library interface {
	// File opens a file of a run, by a name from its About.
	File(ctx context.Context, run, name string) (*os.File, error)
}

// Notebook is a source that stores notes about its runs.
type Notebook interface {
	SetNote(ctx context.Context, run string, n Note) error
}

// Join combines several sources. If two of them have the same run, the first one is used, and missing details come from the second.
func Join(sources ...Source) Source { return joined(sources) }

type joined []Source

func (j joined) Runs(ctx context.Context) (all []Run, err error) {
	there := map[string]int{}
	for _, s := range j {
		runs, e := s.Runs(ctx)
		err = errors.Join(err, e)
		for _, r := range runs {
			if at, known := there[r.ID]; !known {
				there[r.ID] = len(all)
				all = append(all, r)
			} else if all[at].Details == nil {
				all[at].Details = r.Details
			}
		}
	}
	if len(all) > 0 { // the available ones are shown
		err = nil
	}
	return all, err
}

func (j joined) Watch(ctx context.Context, id string) (w Watch, err error) {
	for _, s := range j {
		if w, err = s.Watch(ctx, id); err == nil {
			return w, nil
		}
	}
	return nil, err
}

// errNoFiles is for runs without files on this machine.
var errNoFiles = errors.New("no files of this run are here")

// File implements [Library].
func (j joined) File(ctx context.Context, run, name string) (f *os.File, err error) {
	err = errNoFiles
	for _, s := range j {
		if l, is := s.(Library); is {
			if f, err = l.File(ctx, run, name); err == nil {
				return f, nil
			}
		}
	}
	return nil, err
}

// SetNote implements [Notebook].
func (j joined) SetNote(ctx context.Context, run string, n Note) error {
	err := errors.New("notes on this run are not kept here")
	for _, s := range j {
		if b, is := s.(Notebook); is {
			if err = b.SetNote(ctx, run, n); err == nil {
				return nil
			}
		}
	}
	return err
}
