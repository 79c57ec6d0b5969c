package kube

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
	batch "k8s.io/api/batch/v1"
	core "k8s.io/api/core/v1"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/yaml"
)

// Access selects the cluster and the user. The zero value selects what kubectl would use.
type Access struct {
	Kubeconfig string // file; "": those of the variable KUBECONFIG, else ~/.kube/config, else the account of the pod that this runs in
	Context    string // context in it; "": the current one
	Namespace  string // "": the namespace of the context
}

// Client talks to a cluster. It is safe for concurrent use, and needs no Close.
type Client struct {
	http      *http.Client
	server    *url.URL
	namespace string
}

// manager is the name under which a cluster records the fields that Kelvin has set. If an object is applied without a field that its
// manager set before, the field is removed. Therefore the size and the suspension have their own managers.
const manager, scaler, suspender = "kelvin", "kelvin-scale", "kelvin-controller"

// maxAnswer limits the size of an answer, in bytes.
const maxAnswer = 64 << 20

// Open returns a client for a cluster. It connects at the first call.
func Open(a Access) (*Client, error) {
	rules := clientcmd.NewDefaultClientConfigLoadingRules()
	rules.ExplicitPath = a.Kubeconfig
	loader := clientcmd.NewNonInteractiveDeferredLoadingClientConfig(rules, &clientcmd.ConfigOverrides{CurrentContext: a.Context})
	if raw, err := loader.RawConfig(); err == nil && len(raw.Contexts) > 0 {
		names := slices.Sorted(maps.Keys(raw.Contexts))
		if a.Context == "" && raw.CurrentContext == "" {
			return nil, &api.Error{Code: api.Invalid, Message: "kubeconfig: no current context", Next: "use --kube-context " + strings.Join(names, " or --kube-context ")}
		}
		if name := cmp.Or(a.Context, raw.CurrentContext); raw.Contexts[name] == nil {
			return nil, &api.Error{Code: api.Invalid, Message: fmt.Sprintf("kubeconfig: no context %q", name), Next: "use --kube-context " + strings.Join(names, " or --kube-context ")}
		}
	}
	cfg, err := loader.ClientConfig()
	if clientcmd.IsEmptyConfig(err) {
		return nil, &api.Error{Code: api.Invalid, Message: "no Kubernetes cluster known", Next: "want a kubeconfig: --kubeconfig FILE, or the variable KUBECONFIG"}
	}
	if err != nil {
		return nil, api.Errorf(api.Invalid, "kubeconfig: %v", err)
	}
	namespace := a.Namespace
	if namespace == "" {
		if namespace, _, err = loader.Namespace(); err != nil {
			return nil, api.Errorf(api.Invalid, "kubeconfig: %v", err)
		}
	}
	return open(cfg, namespace)
}

func open(cfg *rest.Config, namespace string) (*Client, error) {
	server, _, err := rest.DefaultServerUrlFor(cfg)
	if err != nil {
		return nil, api.Errorf(api.Invalid, "kubeconfig: server %q: %v", cfg.Host, err)
	}
	h, err := rest.HTTPClientFor(cfg)
	if err != nil {
		return nil, api.Errorf(api.Invalid, "kubeconfig: %v", err)
	}
	return &Client{h, server, namespace}, nil
}

// Namespace is the namespace that the client works in.
func (c *Client) Namespace() string { return c.namespace }

// Mode says whether Apply makes changes.
type Mode int

// The modes.
const (
	Really Mode = iota
	Try         // the cluster checks everything, including its own rules, but changes nothing
)

// Apply creates or updates an object. Fields that others have set do not change, unless the object names them. A field that the cluster
// does not know is an error. It is a Conflict if the object is a Job that has ended, since nothing would start, or one that exists with
// other pods.
func (c *Client) Apply(ctx context.Context, o Object, m Mode) error {
	fields, err := fieldsOf(o)
	if err != nil {
		return err
	}
	kind, _ := fields["kind"].(string)
	query := url.Values{"fieldManager": {manager}, "force": {"true"}, "fieldValidation": {"Strict"}}
	if m == Try {
		query.Set("dryRun", "All")
	}
	resource, ok := map[string]string{"Job": "/apis/batch/v1/namespaces/%s/jobs/%s", "Secret": "/api/v1/namespaces/%s/secrets/%s"}[kind]
	if !ok {
		return fmt.Errorf("kube: apply %s %s: want a Job or a Secret", kind, o.GetName())
	}
	namespace := cmp.Or(o.GetNamespace(), c.namespace)
	path := fmt.Sprintf(resource, namespace, o.GetName())
	var now struct{ Status batch.JobStatus }
	err = c.call(ctx, http.MethodPatch, path, query, "application/apply-patch+yaml", fields, &now)
	if kind != "Job" {
		return err
	}
	inTheWay := func(why string) error {
		return &api.Error{Code: api.Conflict, Message: fmt.Sprintf("Kubernetes: there is a job %s in %s %s", o.GetName(), namespace, why),
			Next: fmt.Sprintf("`kubectl delete job %s -n %s` makes room for another", o.GetName(), namespace)}
	}
	if refused, is := errors.AsType[*api.Error](err); is && strings.Contains(refused.Message, "field is immutable") {
		return inTheWay("whose pods are others, and cannot be changed")
	}
	for _, condition := range now.Status.Conditions {
		if condition.Status == core.ConditionTrue && (condition.Type == batch.JobComplete || condition.Type == batch.JobFailed) {
			return inTheWay("that has ended, and starts no more pods")
		}
	}
	return err
}

// Job returns the Job of an experiment.
func (c *Client) Job(ctx context.Context, experiment string) (*batch.Job, error) {
	var job batch.Job
	if err := c.call(ctx, http.MethodGet, c.job(experiment), nil, "", nil, &job); err != nil {
		return nil, err
	}
	return &job, nil
}

// Scale changes the number of pods of a Job of [Client.Job] while it runs. Surplus pods are asked to end.
func (c *Client) Scale(ctx context.Context, job *batch.Job, pods int) error {
	if pods < 1 || pods > maxPods {
		return fmt.Errorf("kube: scale %s: %d pods, want 1 to %d", job.Name, pods, maxPods)
	}
	return c.resizeJob(ctx, c.job(job.Name), job.Labels, pods, nil)
}

// resizeJob sets the number of indexes of the Job with a path and labels, together with some metadata, which may be nil.
func (c *Client) resizeJob(ctx context.Context, path string, labels map[string]string, pods int, metadata map[string]any) error {
	change := map[string]any{"spec": map[string]any{"completions": pods, "parallelism": pods, "maxFailedIndexes": maxFailedIndexes(int32(pods), labels)}}
	if metadata != nil {
		change["metadata"] = metadata
	}
	query := url.Values{"fieldManager": {scaler}, "fieldValidation": {"Strict"}}
	return c.call(ctx, http.MethodPatch, path, query, "application/merge-patch+json", change, nil)
}

// Look reads the Job of an experiment, its pods and the warnings of the cluster.
func (c *Client) Look(ctx context.Context, experiment string) (*Seen, error) {
	job, err := c.Job(ctx, experiment)
	if err != nil {
		return nil, err
	}
	var pods []core.Pod
	of := url.Values{"labelSelector": {batch.JobNameLabel + "=" + experiment}}
	if err := c.pages(ctx, c.in("/api/v1", "pods"), of, func() (any, func() string) {
		page := new(core.PodList)
		return page, func() string { pods = append(pods, page.Items...); return page.Continue }
	}); err != nil {
		return nil, err
	}
	var warnings []core.Event
	query := url.Values{"fieldSelector": {"type=" + core.EventTypeWarning}}
	// Without permission to read events, the state of the pods is still useful.
	if err := c.pages(ctx, c.in("/api/v1", "events"), query, func() (any, func() string) {
		page := new(core.EventList)
		return page, func() string { warnings = append(warnings, page.Items...); return page.Continue }
	}); err != nil && !hasCode(err, api.Forbidden) {
		return nil, err
	}
	return see(job, pods, warnings), nil
}

// pageSize is the number of objects per request.
const pageSize = 500

// pages reads a list page by page. next returns a list to decode a page into, and a function that processes it and returns its continue token.
func (c *Client) pages(ctx context.Context, path string, query url.Values, next func() (page any, take func() string)) error {
	query.Set("limit", strconv.Itoa(pageSize))
	for {
		page, take := next()
		if err := c.call(ctx, http.MethodGet, path, query, "", nil, page); err != nil {
			return err
		}
		more := take()
		if more == "" {
			return nil
		}
		query.Set("continue", more)
	}
}

func (c *Client) in(group, resource string) string {
	return group + "/namespaces/" + c.namespace + "/" + resource
}

func (c *Client) job(name string) string { return c.in("/apis/batch/v1", "jobs/"+name) }

// call sends a request, with body as JSON, and reads the answer into an object, unless they are nil.
func (c *Client) call(ctx context.Context, method, path string, query url.Values, media string, body, into any) error {
	var reader io.Reader
	if body != nil {
		data, err := json.Marshal(body)
		if err != nil {
			return fmt.Errorf("kube: %s %s: %w", method, path, err)
		}
		reader = bytes.NewReader(data)
	}
	target := *c.server
	target.Path = strings.TrimSuffix(target.Path, "/") + path
	target.RawQuery = query.Encode()
	req, err := http.NewRequestWithContext(ctx, method, target.String(), reader)
	if err != nil {
		return fmt.Errorf("kube: %s %s: %w", method, path, err)
	}
	req.Header.Set("Accept", "application/json")
	if media != "" {
		req.Header.Set("Content-Type", media)
	}
	res, err := c.http.Do(req)
	if err != nil {
		var e *url.Error
		if errors.As(err, &e) {
			err = e.Err // without the URL, which the message already has
		}
		if ctx.Err() != nil {
			return fmt.Errorf("kube: %s %s: %w", method, path, context.Cause(ctx))
		}
		return &api.Error{Code: api.Unavailable, Message: fmt.Sprintf("Kubernetes at %s: %v", c.server.Host, err), Next: "is it the right context? --kube-context names another", Cause: err}
	}
	defer res.Body.Close()
	data, err := io.ReadAll(io.LimitReader(res.Body, maxAnswer+1))
	if err == nil && len(data) > maxAnswer {
		err = fmt.Errorf("more than %d bytes", maxAnswer)
	}
	if err != nil {
		return &api.Error{Code: api.Timeout, Message: fmt.Sprintf("Kubernetes at %s: the answer: %v", c.server.Host, err), Cause: err}
	}
	if res.StatusCode >= 300 {
		return failure(res.StatusCode, data)
	}
	if into == nil {
		return nil
	}
	if err := json.Unmarshal(data, into); err != nil {
		return api.Errorf(api.Internal, "Kubernetes at %s: the answer to %s %s: %v", c.server.Host, method, path, err)
	}
	return nil
}

// failure converts an error response of a cluster.
func failure(status int, data []byte) error {
	var said meta.Status
	e := &api.Error{Code: api.Internal, Message: fmt.Sprintf("Kubernetes answers %d %s", status, http.StatusText(status)), Status: status}
	if json.Unmarshal(data, &said) == nil && said.Message != "" {
		e.Message = "Kubernetes: " + strings.Join(strings.Fields(said.Message), " ")
	}
	switch status {
	case http.StatusNotFound:
		e.Code = api.NotFound
	case http.StatusConflict:
		e.Code = api.Conflict
	case http.StatusUnauthorized:
		e.Code = api.Unauthorized
	case http.StatusForbidden:
		e.Code = api.Forbidden
	case http.StatusTooManyRequests, http.StatusServiceUnavailable, http.StatusBadGateway:
		e.Code = api.Unavailable
	case http.StatusGatewayTimeout:
		e.Code = api.Timeout
	default:
		if status < 500 {
			e.Code = api.Invalid
		}
	}
	return e
}

// Object is a Kubernetes object, such as a Job or a Secret.
type Object interface {
	GetName() string
	GetNamespace() string
}

// JSON returns an object as indented JSON, without fields that only a cluster sets.
func JSON(o Object) ([]byte, error) {
	fields, err := fieldsOf(o)
	if err != nil {
		return nil, err
	}
	return json.MarshalIndent(fields, "", "  ")
}

// YAML returns an object as YAML, without fields that only a cluster sets.
func YAML(o Object) ([]byte, error) {
	fields, err := fieldsOf(o)
	if err != nil {
		return nil, err
	}
	return yaml.Marshal(fields)
}

func fieldsOf(o Object) (map[string]any, error) {
	data, err := json.Marshal(o)
	if err != nil {
		return nil, fmt.Errorf("kube: %s: %w", o.GetName(), err)
	}
	var fields map[string]any
	if err := json.Unmarshal(data, &fields); err != nil {
		return nil, fmt.Errorf("kube: %s: %w", o.GetName(), err)
	}
	delete(fields, "status")
	return fields, nil
}

// NewSecret returns a Secret with the contents of files by their names.
func NewSecret(name, namespace string, files map[string][]byte) *core.Secret {
	return &core.Secret{
		TypeMeta:   meta.TypeMeta{APIVersion: "v1", Kind: "Secret"},
		ObjectMeta: meta.ObjectMeta{Name: name, Namespace: namespace, Labels: map[string]string{"app.kubernetes.io/name": "kelvin"}},
		Type:       core.SecretTypeOpaque,
		Data:       files,
	}
}
