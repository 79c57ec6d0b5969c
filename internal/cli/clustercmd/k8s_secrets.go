package clustercmd

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/cluster/kube"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/support/certs"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// maxCoordinators is a limit above any useful number.
const maxCoordinators = 9

func newKubernetesCertsCommand() *cobra.Command {
	var k kubeFlags
	var dir, name, output string
	var coordinators int
	var hosts []string
	cmd := &cobra.Command{
		Use:   "certs",
		Short: "Make the certificates of coordinators in Kubernetes, and their Secret",
		Long: `Make the certificate authority of a cluster and a certificate for each of its coordinators, with the names that they have in k8s/, and
write them to the Secret kelvin-tls. Existing files in --dir are used, and only missing ones are created, so you can repeat
the command. The key of the authority stays in --dir. With -o the Secret is written to the standard output instead of
Kubernetes.`,
		Example: "  coordinator k8s certs\n  coordinator k8s certs --namespace kelvin-test --host kelvin.example.org -o yaml | kubectl apply -f -",
		Args:    console.NoArgs,
	}
	flags := cmd.Flags()
	flags.StringVar(&dir, "dir", "certs", "`folder` of the authority and its certificates")
	flags.StringVar(&name, "secret", "kelvin-tls", "that they go to")
	flags.IntVar(&coordinators, "coordinators", 3, "how many there are")
	flags.StringSliceVar(&hosts, "host", nil, "a further `name` or address that people reach them by")
	flags.StringVarP(&output, "output", "o", "", "yaml or json: write the Secret here")
	k.add(cmd)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if coordinators < 1 || coordinators > maxCoordinators {
			return console.FlagErrorf("--coordinators", "%d, want 1 to %d", coordinators, maxCoordinators)
		}
		if output != "" && output != "yaml" && output != "json" {
			return console.FlagErrorf("-o", "%q, want yaml or json", output)
		}
		if output != "" {
			if k.Namespace == "" {
				return console.FlagErrorf("--namespace", "empty, want that of the coordinators: their names have it in them")
			}
			files, err := coordinatorCertificates(dir, k.Namespace, coordinators, hosts)
			if err != nil {
				return err
			}
			return printObject(cmd.OutOrStdout(), output, kube.NewSecret(name, k.Namespace, files))
		}
		client, err := kube.Open(k.Access)
		if err != nil {
			return err
		}
		files, err := coordinatorCertificates(dir, client.Namespace(), coordinators, hosts)
		if err != nil {
			return err
		}
		if err := client.Apply(cmd.Context(), kube.NewSecret(name, client.Namespace(), files), kube.Really); err != nil {
			return err
		}
		return console.Printf(cmd.OutOrStdout(), "secret %s in %s: certificates of %d coordinators; trust %s\n", name, client.Namespace(), coordinators, filepath.Join(dir, "ca.pem"))
	}
	return cmd
}

// coordinatorCertificates returns the files that coordinators in Kubernetes need, and makes the missing ones.
func coordinatorCertificates(dir, namespace string, n int, hosts []string) (map[string][]byte, error) {
	err := certs.Init(dir, "kelvin", 10*certs.Year)
	if err != nil && !errors.Is(err, fs.ErrExist) {
		return nil, err
	}
	ca, err := certs.OpenAuthority(dir)
	if err != nil {
		return nil, err
	}
	contents := map[string][]byte{}
	if contents["ca.pem"], err = files.ReadText(filepath.Join(dir, "ca.pem")); err != nil {
		return nil, err
	}
	for i := range n {
		name := fmt.Sprintf("kelvin-%d", i)
		request := certs.Request{
			Identity: certs.Identity{Role: certs.Coordinator, Name: name}, Valid: certs.Year,
			Hosts: append([]string{fmt.Sprintf("%s.kelvin-peers.%s.svc", name, namespace), fmt.Sprintf("kelvin.%s.svc", namespace), "kelvin", "localhost", "127.0.0.1"}, hosts...),
		}
		if _, _, err := ca.Issue(request); err != nil && !errors.Is(err, fs.ErrExist) {
			return nil, err
		}
		cert, key := filepath.Join(dir, name+".pem"), filepath.Join(dir, name+"-key.pem")
		if err := serves(cert, key, request.Hosts); err != nil {
			return nil, err
		}
		for _, file := range []string{cert, key} {
			if contents[filepath.Base(file)], err = files.ReadText(file); err != nil {
				return nil, err
			}
		}
	}
	return contents, nil
}

// serves returns an error if an existing certificate has expired or does not cover the names of a coordinator.
func serves(cert, key string, hosts []string) error {
	pair, err := tls.LoadX509KeyPair(cert, key)
	if err != nil {
		return fmt.Errorf("%s: %w", cert, err)
	}
	if time.Now().After(pair.Leaf.NotAfter) {
		return fmt.Errorf("%s has expired, remove it and %s: new ones are then made", cert, key)
	}
	for _, host := range hosts {
		if pair.Leaf.VerifyHostname(host) != nil {
			return fmt.Errorf("%s is not for %s, use another --dir, or remove it and %s", cert, host, key)
		}
	}
	return nil
}

// controllerSecret is the Secret that k8s/components/controller mounts.
const controllerSecret = "kelvin-controller"

func newKubernetesTokenCommand() *cobra.Command {
	var cluster Flags
	var k kubeFlags
	var name string
	var ttl time.Duration
	var controller bool
	cmd := &cobra.Command{
		Use:   "token",
		Short: "Make the token of replicas in Kubernetes, and their Secret",
		Long: `Make a token with which replicas can ask for work, and write it to a Secret, together with the authority that they must
trust. Such a token is valid for at most a day, and pods that start later need a new one: repeat the command in time, or use
k8s/components/join-token. With --controller, the token is for the pod of k8s/components/controller: it can only read, and
does not expire. You need a token of the scope admin.`,
		Example: "  coordinator k8s token --server https://localhost:8443 --ca certs/ca.pem --token-file admin.token",
		Args:    console.NoArgs,
	}
	cmd.Flags().StringVar(&name, "secret", "kelvin-join", "that it goes to")
	cmd.Flags().Var(experiment.Duration(&ttl, 24*time.Hour), "ttl", "how long it is valid")
	cmd.Flags().BoolVar(&controller, "controller", false, "make the token of the controller instead, by default without expiry and in the Secret "+controllerSecret)
	k.add(cmd)
	cluster.Add(cmd)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if ttl <= 0 {
			return console.FlagErrorf("--ttl", "%v, want more than 0", ttl)
		}
		scope, prefix := api.ScopeJoin, "kubernetes"
		if controller {
			scope, prefix = api.ScopeRead, "controller"
			if !cmd.Flags().Changed("secret") {
				name = controllerSecret
			}
			if !cmd.Flags().Changed("ttl") {
				ttl = 0
			}
		}
		access, err := cluster.Access()
		if err != nil {
			return err
		}
		if access.CA == "" {
			return console.FlagErrorf("--ca", "missing, want the authority of the coordinators: the pods need it")
		}
		authority, err := files.ReadText(access.CA)
		if err != nil {
			return console.FlagErrorf("--ca", "%w", err)
		}
		client, err := kube.Open(k.Access)
		if err != nil {
			return err
		}
		namespace := client.Namespace()
		files := map[string][]byte{"ca.pem": authority, "token": nil}
		// Check first that the Secret can be written, so that no token is lost.
		if err := client.Apply(cmd.Context(), kube.NewSecret(name, namespace, files), kube.Try); err != nil {
			return err
		}
		return cluster.With(cmd, func(ctx context.Context, c *api.Client) error {
			t, err := c.CreateToken(ctx, api.CreateToken{
				Name:  fmt.Sprintf("%s-%s-%s", prefix, namespace, time.Now().UTC().Format("20060102-150405")),
				Scope: scope, TTLSeconds: ttl.Seconds(),
			})
			if err != nil {
				return err
			}
			files["token"] = []byte(t.Secret + "\n")
			err = client.Apply(ctx, kube.NewSecret(name, namespace, files), kube.Really)
			if refused, is := errors.AsType[*api.Error](err); is && refused.Status >= 400 && refused.Status < 500 { // after other errors it may exist
				return errors.Join(err, c.RevokeToken(ctx, t.Name))
			}
			if err != nil {
				return err
			}
			until := "it is revoked"
			if t.Expires != nil {
				until = t.Expires.Local().Format(time.DateTime)
			}
			return console.Printf(cmd.OutOrStdout(), "secret %s in %s: token %s, until %s\n", name, namespace, t.Name, until)
		})
	}
	return cmd
}
