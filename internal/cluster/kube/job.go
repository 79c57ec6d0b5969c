package kube

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"path"
	"strconv"
	"strings"

	batch "k8s.io/api/batch/v1"
	core "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/validation"
)

// Replicas describes the Job with the replicas of an experiment.
type Replicas struct {
	Experiment   string // its name, which is also the Job's
	Namespace    string
	Replicas     int      // number of working replicas
	Standbys     int      // number of spare replicas
	Image        string   // image with the program replica
	Coordinators []string // https URLs
	Secret       string   // its keys: token, and ca.pem, the authority that signs for the coordinators
	CPU, Memory  string   // of each, as quantities of Kubernetes: 2, 500m, 4Gi
	GPU          bool     // one NVIDIA GPU for each
	GPUResource  string   // its name in Kubernetes, such as that of a MIG slice, nvidia.com/mig-1g.10gb; "": nvidia.com/gpu
	// GPUsPerPod is the number of replicas with GPUs that share a pod, and so copy from card to card; 0 is 1. CPU and Memory are of the pod.
	GPUsPerPod int
	Queue      string // LocalQueue of Kueue; "": none
	Data       []Claim
	Fetched    int64 // bytes of data that each fetches from the coordinators, in addition to claims
	// Disk is the size of each pod's temporary folder, as a quantity, and its request of ephemeral storage. "": it follows from Fetched,
	// and is not requested with a Queue, since Kueue never admits a Job that requests a resource which its ClusterQueue does not cover.
	Disk string
}

// room is the size of the pod's temporary folder. Data need twice their size while they are unpacked.
func (r *Replicas) room() *resource.Quantity {
	if r.Disk != "" {
		return new(resource.MustParse(r.Disk)) // cannot panic: it was validated
	}
	q := resource.MustParse("2Gi")
	if r.Fetched > 0 {
		q.Add(*resource.NewQuantity((2*r.Fetched+1<<30-1)>>30<<30, resource.BinarySI))
	}
	return &q
}

// Claim is a PersistentVolumeClaim with data, mounted read-only at a path.
type Claim struct{ Name, Path string }

// ParseClaim reads NAME=/path.
func ParseClaim(s string) (Claim, error) {
	name, at, ok := strings.Cut(s, "=")
	c := Claim{name, at}
	if !ok {
		return c, fmt.Errorf("%q, want the name of a claim and a path, digits=/data", s)
	}
	return c, c.validate()
}

func (c Claim) validate() error {
	if faults := validation.IsDNS1123Subdomain(c.Name); len(faults) > 0 {
		return fmt.Errorf("claim %q, want the name of a PersistentVolumeClaim", c.Name)
	}
	if !path.IsAbs(c.Path) || path.Clean(c.Path) != c.Path || c.Path == "/" || strings.Contains(c.Path, ":") {
		return fmt.Errorf("claim %s at %q, want an absolute path such as /data", c.Name, c.Path)
	}
	// Both are read-only, so neither can contain the mount point of the other.
	if c.Path == temporary || strings.HasPrefix(credentials+"/", c.Path+"/") || strings.HasPrefix(c.Path, credentials+"/") {
		return fmt.Errorf("claim %s at %q, which the replica needs itself, use another path such as /data", c.Name, c.Path)
	}
	return nil
}

const (
	// longestName leaves space for an index of four digits, since a pod's host name has at most 63 letters.
	longestName = 58
	// maxPods is the limit of Kubernetes for Jobs with a retry limit per index.
	maxPods = 10_000

	temporary   = "/tmp"
	credentials = "/run/kelvin"
	healthPort  = 8081
	directPort  = 7100 // for the connections between replicas, which k8s/base/network.yaml allows
	nobody      = 65532
)

// The exit codes of a replica, as its help lists them, and what they mean for its index.
var (
	hopeless  = []int32{42, 43} // starting it again would fail again
	preempted = []int32{143}    // it was asked to end, which does not count as a failure
)

// Validate returns an error with all faults.
func (r Replicas) Validate() error {
	var errs []error
	wrong := func(format string, args ...any) { errs = append(errs, fmt.Errorf(format, args...)) }
	if err := CheckName(r.Experiment); err != nil {
		errs = append(errs, err)
	}
	if faults := validation.IsDNS1123Label(r.Namespace); len(faults) > 0 {
		wrong("namespace: %q, want lower-case letters, digits and dashes within", r.Namespace)
	}
	if r.Replicas < 1 {
		wrong("replicas: %d, want at least 1", r.Replicas)
	}
	if r.GPUsPerPod < 0 || r.GPUsPerPod > 1 && (!r.GPU || strings.Contains(r.GPUResource, "/mig-")) {
		wrong("GPUs per pod: %d, want 1, or more with whole GPUs", r.GPUsPerPod)
	}
	if r.Standbys < 0 {
		wrong("standbys: %d, want 0 or more", r.Standbys)
	}
	if r.Replicas+r.Standbys > maxPods {
		wrong("replicas, standbys: %d together, want at most %d", r.Replicas+r.Standbys, maxPods)
	}
	if r.Image == "" || strings.ContainsAny(r.Image, " \t\n") {
		wrong("image: %q, want that with the program replica", r.Image)
	}
	if len(r.Coordinators) == 0 {
		wrong("coordinators: missing, want their URL")
	}
	for _, text := range r.Coordinators {
		if u, err := url.Parse(text); err != nil || u.Scheme != "https" || u.Host == "" || u.User != nil {
			wrong("coordinators: %q, want a URL such as https://kelvin.kelvin.svc:8443", text)
		}
	}
	if faults := validation.IsDNS1123Subdomain(r.Secret); len(faults) > 0 {
		wrong("secret: %q, want the name of a Secret with the keys token and ca.pem", r.Secret)
	}
	if r.Queue != "" && len(validation.IsDNS1123Label(r.Queue)) > 0 {
		wrong("queue: %q, want the name of a LocalQueue", r.Queue)
	}
	for what, text := range map[string]string{"cpu": r.CPU, "memory": r.Memory, "disk": cmp.Or(r.Disk, "1")} {
		if q, err := resource.ParseQuantity(text); err != nil || q.Sign() <= 0 {
			wrong("%s: %q, want a quantity such as 2, 500m or 4Gi", what, text)
		}
	}
	for i, c := range r.Data {
		if err := c.validate(); err != nil {
			errs = append(errs, fmt.Errorf("data: %w", err))
		}
		for _, other := range r.Data[:i] {
			if c.Path == other.Path {
				wrong("data: claims %s and %s, both at %s", other.Name, c.Name, c.Path)
			}
		}
	}
	return errors.Join(errs...)
}

// CheckName returns an error if an experiment's name cannot be the name of a Job.
func CheckName(name string) error {
	if len(name) > longestName || len(validation.IsDNS1123Label(name)) > 0 {
		return fmt.Errorf("name: %q cannot be that of a Job, want at most %d lower-case letters, digits and dashes within", name, longestName)
	}
	return nil
}

// Pods is the number of pods, each with its own index. Spare GPUs of the last one are standbys too.
func (r Replicas) Pods() int32 {
	each := max(1, r.GPUsPerPod)
	return int32((r.Replicas + r.Standbys + each - 1) / each)
}

// gpusAnnotation has [Replicas.GPUsPerPod], if that is above 1.
const gpusAnnotation = "kelvin-ebm.github.io/gpus-per-pod"

// GPUsPerPod returns the [Replicas.GPUsPerPod] with which a Job was made, at least 1.
func GPUsPerPod(job *batch.Job) int {
	n, _ := strconv.Atoi(job.Annotations[gpusAnnotation]) // It is 0 without the annotation.
	return max(1, n)
}

// NewJob returns the Job of an experiment's replicas, with one index for each. If an index fails, the others continue, unless the Job is
// in a queue.
func NewJob(r Replicas) (*batch.Job, error) {
	if err := r.Validate(); err != nil {
		return nil, fmt.Errorf("kube: job: %w", err)
	}
	labels := Labels(r.Experiment)
	marked := Labels(r.Experiment)
	if r.Queue != "" {
		marked[queueLabel] = r.Queue
	}
	var annotations map[string]string
	if r.GPUsPerPod > 1 {
		annotations = map[string]string{gpusAnnotation: strconv.Itoa(r.GPUsPerPod)}
	}
	pods, week := r.Pods(), int32(7*24*3600)
	return &batch.Job{
		TypeMeta:   meta.TypeMeta{APIVersion: "batch/v1", Kind: "Job"},
		ObjectMeta: meta.ObjectMeta{Name: r.Experiment, Namespace: r.Namespace, Labels: marked, Annotations: annotations},
		Spec: batch.JobSpec{
			CompletionMode: new(batch.IndexedCompletion),
			// These two must be equal so that the size can be changed while the Job runs.
			Completions: &pods,
			Parallelism: &pods,
			// An index that fails too often is given up.
			BackoffLimitPerIndex: new(int32(20)),
			MaxFailedIndexes:     new(maxFailedIndexes(pods, marked)),
			// A replica ends with 0 only when its experiment is over. Pods that still wait for a node must not keep the Job open then.
			SuccessPolicy: &batch.SuccessPolicy{Rules: []batch.SuccessPolicyRule{{SucceededCount: new(int32(1))}}},
			// Wait until the old pod is gone, since two pods with one index would be the same replica.
			PodReplacementPolicy:    new(batch.Failed),
			PodFailurePolicy:        failures(),
			TTLSecondsAfterFinished: &week, // keeps the logs for this time
			Template: core.PodTemplateSpec{
				ObjectMeta: meta.ObjectMeta{Labels: labels},
				Spec:       r.pod(),
			},
		},
	}, nil
}

// maxFailedIndexes returns how many indexes a Job with some labels may give up before it fails: half of them, and none in a queue. Kueue
// wants a ready pod for every index, and would evict the Job again and again, since an index stays failed when the Job is queued again.
func maxFailedIndexes(pods int32, labels map[string]string) int32 {
	if labels[queueLabel] != "" {
		return 0
	}
	return pods / 2
}

// Labels returns the labels of the pods with an experiment's replicas.
func Labels(experiment string) map[string]string {
	return map[string]string{
		"app.kubernetes.io/name":      "kelvin",
		"app.kubernetes.io/component": "replica",
		instanceLabel:                 experiment,
	}
}

func failures() *batch.PodFailurePolicy {
	exits := func(codes []int32) *batch.PodFailurePolicyOnExitCodesRequirement {
		return &batch.PodFailurePolicyOnExitCodesRequirement{ContainerName: new(container), Operator: batch.PodFailurePolicyOnExitCodesOpIn, Values: codes}
	}
	return &batch.PodFailurePolicy{Rules: []batch.PodFailurePolicyRule{
		{Action: batch.PodFailurePolicyActionIgnore, OnPodConditions: []batch.PodFailurePolicyOnPodConditionsPattern{
			{Type: core.DisruptionTarget, Status: core.ConditionTrue},
		}},
		{Action: batch.PodFailurePolicyActionFailIndex, OnExitCodes: exits(hopeless)},
		{Action: batch.PodFailurePolicyActionIgnore, OnExitCodes: exits(preempted)},
	}}
}

const container = "replica"

func (r Replicas) pod() core.PodSpec {
	cpu, memory := resource.MustParse(r.CPU), resource.MustParse(r.Memory) // cannot panic: they were validated
	size := core.ResourceList{core.ResourceCPU: cpu, core.ResourceMemory: memory}
	pod := core.PodSpec{
		RestartPolicy:                 core.RestartPolicyNever, // the Job decides about restarts
		TerminationGracePeriodSeconds: new(int64(30)),
		ServiceAccountName:            "kelvin-replica",
		AutomountServiceAccountToken:  new(false),
		EnableServiceLinks:            new(false),
		SecurityContext: &core.PodSecurityContext{
			RunAsNonRoot: new(true), RunAsUser: new(int64(nobody)), RunAsGroup: new(int64(nobody)), FSGroup: new(int64(nobody)),
			SeccompProfile: &core.SeccompProfile{Type: core.SeccompProfileTypeRuntimeDefault},
		},
		Volumes: []core.Volume{
			{Name: "tmp", VolumeSource: core.VolumeSource{EmptyDir: &core.EmptyDirVolumeSource{SizeLimit: r.room()}}},
			{Name: "credentials", VolumeSource: core.VolumeSource{Secret: &core.SecretVolumeSource{SecretName: r.Secret, DefaultMode: new(int32(0o440))}}},
		},
	}
	c := core.Container{
		Name:    container,
		Image:   r.Image,
		Command: []string{"replica"},
		Args: []string{
			"--coordinator=" + strings.Join(r.Coordinators, ","),
			"--token-file=" + credentials + "/token",
			"--ca=" + credentials + "/ca.pem",
			"--experiment=" + r.Experiment,
			"--id=" + r.Experiment + "-$(JOB_COMPLETION_INDEX)", // unique among the replicas of all experiments
			fmt.Sprintf("--health=:%d", healthPort),
			"--grace=25s", // below the grace of the pod
		},
		Env: []core.EnvVar{
			{Name: "HOME", Value: temporary}, // caches of compilers
			{Name: "KELVIN_NO_INSTALL", Value: "1"},
			{Name: "KELVIN_DIRECT_LISTEN", Value: fmt.Sprintf(":%d", directPort)}, // not the flag, which earlier images would refuse
		},
		Ports: []core.ContainerPort{
			{Name: "health", ContainerPort: healthPort, Protocol: core.ProtocolTCP},
			{Name: "direct", ContainerPort: directPort, Protocol: core.ProtocolTCP},
		},
		Resources: core.ResourceRequirements{Requests: size, Limits: size.DeepCopy()},
		// Allow time for compiling before the first step. After that, /livez reports whether the replica makes progress.
		StartupProbe:  probe("/livez", 5, 120),
		LivenessProbe: probe("/livez", 10, 3),
		// Kueue evicts a Job unless all its pods are ready. /readyz needs a lease, which standbys and spare or broken GPUs do not have.
		ReadinessProbe: probe("/livez", 5, 3),
		SecurityContext: &core.SecurityContext{
			AllowPrivilegeEscalation: new(false), ReadOnlyRootFilesystem: new(true),
			Capabilities: &core.Capabilities{Drop: []core.Capability{"ALL"}},
		},
		VolumeMounts: []core.VolumeMount{{Name: "tmp", MountPath: temporary}, {Name: "credentials", MountPath: credentials, ReadOnly: true}},
	}
	// The scheduler ignores the size limit of a volume, and a node that is short of disk first evicts the pods that exceed their request.
	if r.Queue == "" || r.Disk != "" {
		c.Resources.Requests[core.ResourceEphemeralStorage] = *r.room()
	}
	if r.GPU {
		gpus := resource.MustParse(strconv.Itoa(max(1, r.GPUsPerPod)))
		name := core.ResourceName(cmp.Or(r.GPUResource, nvidiaGPU))
		c.Resources.Requests[name], c.Resources.Limits[name] = gpus, gpus
		// Without this, a node with a broken driver would train on its CPU, and the other replicas would wait for it.
		c.Env = append(c.Env, core.EnvVar{Name: "KELVIN_BACKEND", Value: "xla:cuda"})
		pod.Tolerations = []core.Toleration{{Key: nvidiaGPU, Operator: core.TolerationOpExists, Effect: core.TaintEffectNoSchedule}}
	}
	for i, claim := range r.Data {
		name := fmt.Sprintf("data-%d", i)
		pod.Volumes = append(pod.Volumes, core.Volume{Name: name, VolumeSource: core.VolumeSource{
			PersistentVolumeClaim: &core.PersistentVolumeClaimVolumeSource{ClaimName: claim.Name, ReadOnly: true}}})
		c.VolumeMounts = append(c.VolumeMounts, core.VolumeMount{Name: name, MountPath: claim.Path, ReadOnly: true})
	}
	pod.Containers = []core.Container{c}
	return pod
}

const (
	nvidiaGPU  = "nvidia.com/gpu"
	queueLabel = "kueue.x-k8s.io/queue-name"
)

func probe(path string, period, failures int32) *core.Probe {
	return &core.Probe{
		ProbeHandler:  core.ProbeHandler{HTTPGet: &core.HTTPGetAction{Path: path, Port: intstr.FromString("health"), Scheme: core.URISchemeHTTP}},
		PeriodSeconds: period, FailureThreshold: failures, TimeoutSeconds: cmp.Or(period/2, 1),
	}
}
