package cli

import (
	"os"
	"path"
	"strings"
	"sync"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
)

// flagGroup is a heading in the help of a command, with the names of its flags in their order. A name may end in *.
type flagGroup struct{ title, names string }

var (
	modelGroup      = flagGroup{"Model", "run model energy params dim set names beta accept"}
	lengthGroup     = flagGroup{"Length and precision", "samples ess log-z-error time scans min-scans rhat restarts burn adapt-scans gap thin"}
	ladderGroup     = flagGroup{"Ladder", "chains rungs tune path beta-min reference* tempering"}
	kernelGroup     = flagGroup{"Kernel", "sampler steps step-size noise-scale"}
	productGroup    = flagGroup{"Products of models", "times weight any-units"}
	figureGroup     = flagGroup{"Figure", "figure title panel width font-size"}
	jobGroup        = flagGroup{"Backend, replicas and checkpoints", "backend no-install replicas interface resume checkpoint*"}
	schedulingGroup = flagGroup{"Scheduling", "submit replicas min-replicas standbys priority owner time-limit keep label"}
	kubernetesGroup = flagGroup{"Kubernetes", "kube* namespace image cpu gpu memory disk data queue patch secret coordinator-url"}
	connectionGroup = flagGroup{"Connection to the cluster", "context server token-file ca insecure patience"}
)

// flagGroups has the groups of the commands with many flags. Flags in no group are shown first.
var flagGroups = map[string][]flagGroup{
	"sample": {
		modelGroup,
		{"Output", "out output missing report trajectory tempering-out diagnostics events"},
		lengthGroup,
		{"Bounds and the search for modes", "lower upper prior starts scale"},
		{"Conditions", "contexts given label guidance"},
		productGroup,
		{"Noise levels", "raw quick png"},
		ladderGroup, kernelGroup, jobGroup, figureGroup,
		{"Self-tests", "invariance-test check-serial"},
	},
	"tempering diagnose": {modelGroup, lengthGroup, ladderGroup, kernelGroup},
	"tempering tune":     {modelGroup, lengthGroup, ladderGroup, kernelGroup},
	"resume":             {{"For the folder of a run", "run set replicas backend quiet verbose"}, connectionGroup},
	"outliers":           {figureGroup},
	"train":              {{"Replicas", "replicas spawn trace listen token-file tls-*"}},
	"evaluate":           {jobGroup},
	"energies":           {modelGroup, {"Conditional models", "contexts scans seed"}, productGroup, figureGroup},
	"fill":               {modelGroup, productGroup, figureGroup},
	"sweep":              {figureGroup, schedulingGroup, connectionGroup},
	"submit":             {schedulingGroup, connectionGroup},
	"k8s submit":         {schedulingGroup, kubernetesGroup, connectionGroup},
	"k8s job":            {schedulingGroup, kubernetesGroup, connectionGroup},
	"serve": {
		{"Storage and backups", "data-dir blob-* keep-ended backup-*"},
		{"Consensus", "bootstrap-expect join nonvoter peer* heartbeat election lease"},
		{"Message server", "nats-*"},
		{"Security", "tls-* insecure admin-token-file audit-log open-metrics"},
		{"Single sign-on", "oidc-*"},
		{"Notifications", "hook webhook* notify-*"},
	},
}

// groupFlags makes the help of all commands show their flags by groups.
func groupFlags(root *cobra.Command) {
	root.SetUsageTemplate(strings.Replace(root.UsageTemplate(), ".LocalFlags.FlagUsages", "groupedFlags .", 1))
	registerGroupedFlags()
}

// registerGroupedFlags writes to a global map of Cobra, so it does that only once.
var registerGroupedFlags = sync.OnceFunc(func() { cobra.AddTemplateFunc("groupedFlags", groupedFlags) })

// groupedFlags returns the part of a command's help that follows "Flags:".
func groupedFlags(cmd *cobra.Command) string {
	shown := map[string]bool{}
	usages := func(patterns string) string {
		set := pflag.NewFlagSet("", pflag.ContinueOnError)
		set.SortFlags = false
		for pattern := range strings.FieldsSeq(patterns) {
			cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
				if matches, _ := path.Match(pattern, f.Name); matches && !shown[f.Name] {
					shown[f.Name] = true
					set.AddFlag(f)
				}
			})
		}
		return set.FlagUsagesWrapped(console.TerminalWidth(os.Stdout))
	}
	_, name, _ := strings.Cut(cmd.CommandPath(), " ")
	groups := ""
	for _, group := range flagGroups[name] {
		groups += "\n" + group.title + ":\n" + usages(group.names)
	}
	return usages("*") + groups
}

// hideDefault keeps the help from adding a default to flags whose text explains on what it depends.
func hideDefault(cmd console.Call, names ...string) {
	for _, name := range names {
		f := cmd.Flags().Lookup(name)
		f.DefValue = "0"
		if f.Value.Type() == "string" {
			f.DefValue = ""
		}
	}
}
