package clustercmd

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/cluster/kube"
	"github.com/kelvin-ebm/kelvin/internal/cluster/remote"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/internal/training"
	"github.com/kelvin-ebm/kelvin/internal/training/layout"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

func newKubernetesCommand(readSampling SamplingReader) *cobra.Command {
	cmd := &cobra.Command{
		Use:     "k8s",
		Aliases: []string{"kubernetes"},
		Short:   "Run the replicas of experiments as Jobs of Kubernetes",
		Long: `Run the replicas of experiments as Jobs of Kubernetes. The manifests of the coordinators are in k8s/ of Kelvin's repository,
and docs/kubernetes.md is the guide.

These commands use the same cluster as kubectl: from --kubeconfig or KUBECONFIG, otherwise ~/.kube/config, otherwise that of
the pod in which the command runs.`,
	}
	cmd.AddCommand(newKubernetesRenderCommand(), newKubernetesSubmitCommand(readSampling), newKubernetesJobCommand(), newKubernetesScaleCommand(),
		newKubernetesStatusCommand(), newKubernetesControllerCommand(), newKubernetesCertsCommand(), newKubernetesTokenCommand())
	return cmd
}

// kubeFlags are the flags that select the cluster and the namespace.
type kubeFlags struct{ kube.Access }

func (f *kubeFlags) add(cmd *cobra.Command) {
	addNamespaceFlag(cmd, &f.Namespace)
	cmd.Flags().StringVar(&f.Kubeconfig, "kubeconfig", "", "`file` instead of the variable KUBECONFIG and of ~/.kube/config")
	cmd.Flags().StringVar(&f.Context, "kube-context", "", "`name` of the context in it (default: the current one)")
}

func addNamespaceFlag(cmd *cobra.Command, into *string) {
	cmd.Flags().StringVarP(into, "namespace", "n", "kelvin", "of Kubernetes")
}

// jobFlags are the flags for the content of a Job.
type jobFlags struct {
	replicas kube.Replicas
	data     []string
	patches  []string // files
}

func (f *jobFlags) add(cmd *cobra.Command) {
	r, flags := &f.replicas, cmd.Flags()
	flags.IntVar(&r.Replicas, "replicas", 0, "working replicas, at most one for each shard, which is the default; an experiment that sets no shards gets up to as many")
	flags.IntVar(&r.Standbys, "standbys", 0, "spare replicas that can replace another")
	flags.StringVar(&r.Image, "image", "", "with the program replica (default: "+defaultImage(false)+", of --gpu …-cuda13)")
	flags.Var((*gpuFlag)(r), "gpu", "one of NVIDIA's GPUs for each, or of another `resource`, such as --gpu=nvidia.com/mig-1g.10gb for a slice")
	flags.Lookup("gpu").NoOptDefVal = "true"
	flags.IntVar(&r.GPUsPerPod, "gpus-per-pod", 1, "with --gpu: the most replicas in a pod, which exchange gradients from card to card")
	flags.StringVar(&r.CPU, "cpu", "", "processors of each pod (default: 2 for each of its replicas)")
	flags.StringVar(&r.Memory, "memory", "", "memory of each pod (default: from the plan of the experiment, at least 4Gi)")
	flags.StringVar(&r.Disk, "disk", "", "ephemeral storage of each (default: 2Gi and twice the downloaded data; with --queue, only this flag requests it)")
	flags.StringSliceVar(&r.Coordinators, "coordinator-url", nil, "`URLs` of the coordinators, from the pods (default: https://kelvin.NAMESPACE.svc:8443)")
	flags.StringVar(&r.Secret, "secret", "kelvin-join", "with the token of the replicas and the authority to trust; see coordinator k8s token")
	flags.StringVar(&r.Queue, "queue", "", "LocalQueue of Kueue that has to admit the Job")
	flags.StringArrayVar(&f.data, "data", nil, "claim=/path: a PersistentVolumeClaim with data, to be read there; several times for several")
	flags.StringArrayVar(&f.patches, "patch", nil, "`file` with a strategic merge patch of the Job, such as node selectors, tolerations, claims or labels; several times for several")
}

// gpuFlag is --gpu, alone or with the name of a resource.
type gpuFlag kube.Replicas

func (f *gpuFlag) String() string { return cmp.Or(f.GPUResource, strconv.FormatBool(f.GPU)) }
func (f *gpuFlag) Type() string   { return "resource" }

func (f *gpuFlag) Set(value string) error {
	if on, err := strconv.ParseBool(value); err == nil {
		f.GPU, f.GPUResource = on, ""
		return nil
	}
	if !strings.Contains(value, "/") {
		return fmt.Errorf("want the name of a resource, such as nvidia.com/mig-1g.10gb")
	}
	f.GPU, f.GPUResource = true, value
	return nil
}

// defaultImage returns the image for the version of this program.
func defaultImage(gpu bool) string {
	flavor := "cpu"
	if gpu {
		flavor = "cuda13"
	}
	tag := strings.ReplaceAll(strings.TrimPrefix(replica.Version(), "v"), "+", "-") // tags cannot contain +
	return "ghcr.io/kelvin-ebm/kelvin:" + tag + "-" + flavor
}

// cardsOfPod returns the GPUs of a pod for the choice of the layout; 0 for CPUs.
func (f *jobFlags) cardsOfPod() int {
	if !f.replicas.GPU {
		return 0
	}
	return max(1, f.replicas.GPUsPerPod)
}

// keepToShards lowers the replicas to the shards that were chosen for them, since further pods would have no work.
func (f *jobFlags) keepToShards(cfg *experiment.Config) {
	f.replicas.Replicas = min(f.replicas.Replicas, model.LayoutOf(cfg).NumShards())
}

// complete adds what depends on the experiment: its name and its number of shards.
func (f *jobFlags) complete(name, namespace string, shards int) (kube.Replicas, error) {
	r := f.replicas
	r.Experiment, r.Namespace = name, namespace
	r.Replicas = cmp.Or(r.Replicas, shards)
	if r.Replicas > shards {
		return r, console.FlagErrorf("--replicas", "%d, but the experiment has %d shards: give at most that many; for standbys see --standbys", r.Replicas, shards)
	}
	r.GPUsPerPod = min(r.GPUsPerPod, r.Replicas)
	r.CPU = cmp.Or(r.CPU, strconv.Itoa(2*max(1, r.GPUsPerPod)))
	r.Image = cmp.Or(r.Image, defaultImage(r.GPU))
	if len(r.Coordinators) == 0 {
		r.Coordinators = []string{fmt.Sprintf("https://kelvin.%s.svc:8443", namespace)}
	}
	for _, text := range f.data {
		claim, err := kube.ParseClaim(text)
		if err != nil {
			return r, console.FlagErrorf("--data", "%w", err)
		}
		r.Data = append(r.Data, claim)
	}
	if err := r.Validate(); err != nil {
		return r, console.UsageError{Err: err}
	}
	return r, nil
}

// job returns the Job of replicas, with the changes of --patch.
func (f *jobFlags) job(r kube.Replicas) (kube.Object, error) {
	job, err := kube.NewJob(r)
	if err != nil {
		return nil, err
	}
	for _, file := range f.patches {
		text, err := files.ReadText(file)
		if err != nil {
			return nil, console.FlagErrorf("--patch", "%w", err)
		}
		if job, err = kube.Patch(job, text); err != nil {
			return nil, console.FlagErrorf("--patch", "%s: %w", file, err)
		}
	}
	return job, nil
}

func newKubernetesRenderCommand() *cobra.Command {
	var f jobFlags
	var link console.LinkSpeedFlag
	var name, namespace, output string
	cmd := &cobra.Command{
		Use:   "render FILE",
		Short: "Write the Job of an experiment's replicas",
		Long: `Write the Job for the replicas of an experiment to a file, for kubectl or a repository. No connection is needed. The Job has
an index for each replica and standby. Submit the experiment itself with ` + "`coordinator submit`" + ` and the same --replicas,
and for GPUs with the same --link-speed and --gpus-per-pod as its --gpus-per-machine; ` + "`coordinator k8s submit`" + ` does both.`,
		Example: `  coordinator k8s render replicas.yaml --standbys 1 > job.yaml
  coordinator k8s render digits.yaml --gpu --memory 16Gi --data digits=/data -o json`,
		Args: console.ExactlyOneFile,
	}
	sets := console.AddSetFlag(cmd)
	cmd.Flags().StringVar(&name, "name", "", "of the experiment (default: that in the file)")
	addNamespaceFlag(cmd, &namespace)
	f.add(cmd)
	link.Add(cmd, console.LinkSpeedForLayout)
	console.AddOutputFlag(cmd, &output, "yaml", "yaml", "json")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		speed, err := link.Parse()
		if err != nil {
			return err
		}
		cfg, err := readExperiment(cmd, console.Loading{}, args[0], *sets)
		if err != nil {
			return err
		}
		cfg, choice := layout.Apply(cmd.Context(), cfg, layout.Machines{Replicas: f.replicas.Replicas, Cards: f.cardsOfPod(), Speed: speed})
		if err := console.PrintLayoutNote(cmd, choice.Note); err != nil {
			return err
		}
		if choice.Note.Text != "" {
			f.keepToShards(cfg)
		}
		text, err := experiment.Marshal(cfg)
		if err != nil {
			return err
		}
		dir, err := filepath.Abs(cfg.Dir)
		if err != nil {
			return err
		}
		led, err := training.ReadOutline(text, dir)
		if err != nil {
			return err
		}
		if err := remote.CheckToy(cfg); err != nil {
			return err
		}
		if err := f.planMemory(cmd, cfg); err != nil {
			return err
		}
		r, err := f.complete(cmp.Or(name, cfg.Name), namespace, led.Layout.NumShards())
		if err != nil {
			return err
		}
		job, err := f.job(r)
		if err != nil {
			return err
		}
		return printObject(cmd.OutOrStdout(), output, job)
	}
	return cmd
}

func printObject(w io.Writer, format string, o kube.Object) error {
	encode := kube.YAML
	if format == "json" {
		encode = kube.JSON
	}
	text, err := encode(o)
	if err != nil {
		return err
	}
	return console.Printf(w, "%s\n", strings.TrimSuffix(string(text), "\n"))
}

func newKubernetesScaleCommand() *cobra.Command {
	var cluster Flags
	var f kubeFlags
	var replicas, standbys int
	cmd := &cobra.Command{
		Use:   "scale NAME",
		Short: "Change the number of replicas of an experiment while it runs",
		Long: `Change the number of replicas of a running experiment and the size of its Job. Shards move to other replicas at a new
checkpoint, so no step is repeated, and the results do not change. If the command fails in the middle, run it again.`,
		Example: "  coordinator k8s scale replicas --replicas 3",
		Args:    ExactlyOneName, ValidArgsFunction: cluster.Complete,
	}
	cmd.Flags().IntVar(&replicas, "replicas", 0, "working replicas")
	cmd.Flags().IntVar(&standbys, "standbys", -1, "spare replicas that can replace another (default: as many as there are)")
	f.add(cmd)
	cluster.Add(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		switch {
		case replicas < 1:
			return console.FlagErrorf("--replicas", "%d, want at least 1; `coordinator pause` gives them all back", replicas)
		case standbys < 0 && cmd.Flags().Changed("standbys"):
			return console.FlagErrorf("--standbys", "%d, want 0 or more", standbys)
		}
		k, err := kube.Open(f.Access)
		if err != nil {
			return err
		}
		return cluster.With(cmd, func(ctx context.Context, c *api.Client) error {
			exp, err := c.Experiment(ctx, args[0])
			if err != nil {
				return err
			}
			if replicas > int(exp.Shards) {
				return console.FlagErrorf("--replicas", "%d, but %s has %d shards: give at most that many; for standbys see --standbys", replicas, exp.Name, exp.Shards)
			}
			job, err := k.Job(ctx, exp.Name)
			if err != nil {
				return err
			}
			had := 0
			if job.Spec.Completions != nil {
				had = int(*job.Spec.Completions)
			}
			if standbys < 0 {
				standbys = max(0, had*kube.GPUsPerPod(job)-int(replicaLimit(exp)))
			}
			resize := func(ctx context.Context, pods int) error { return k.Scale(ctx, job, pods) }
			return scale(cmd, c, resize, exp, scaling{had: had, replicas: replicas, standbys: standbys, ofPod: kube.GPUsPerPod(job)})
		})
	}
	return cmd
}

type scaling struct{ had, replicas, standbys, ofPod int }

// scale changes the limit of the experiment first when it grows, and the number of pods first when it shrinks. Then only the pods with the
// highest indexes have to leave.
func scale(cmd *cobra.Command, c *api.Client, resize func(ctx context.Context, pods int) error, exp api.Experiment, s scaling) error {
	pods := int(kube.Replicas{Replicas: s.replicas, Standbys: s.standbys, GPUsPerPod: s.ofPod}.Pods())
	want := uint32(s.replicas)
	experiment := func(ctx context.Context) error {
		_, err := c.Patch(ctx, exp.Name, api.Patch{Replicas: &want}, 0)
		return err
	}
	steps := []func(context.Context) error{experiment, func(ctx context.Context) error { return resize(ctx, pods) }}
	if pods < s.had {
		steps[0], steps[1] = steps[1], steps[0]
	}
	for i, step := range steps {
		err := step(cmd.Context())
		if err != nil && i > 0 {
			return console.PartialError{Err: fmt.Errorf("half of it is done, give the command again: %w", err)}
		}
		if err != nil {
			return err
		}
	}
	return console.Printf(cmd.OutOrStdout(), "%s will have %d replicas and %d standbys\n", exp.Name, s.replicas, s.standbys)
}
