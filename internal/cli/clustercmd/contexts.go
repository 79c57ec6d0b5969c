package clustercmd

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/goccy/go-yaml"
	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/certs"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/internal/support/owner"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// Variables of the environment that replace flags.
const (
	ServerVariable = "KELVIN_SERVER" // --server
	CAVariable     = "KELVIN_CA"     // --ca
	ConfigVariable = "KELVIN_CONFIG" // the file of contexts
)

// contextFile is the file of contexts: named clusters, so that commands need no address.
type contextFile struct {
	Current  string   `yaml:"current,omitempty" json:"current,omitempty"`
	Contexts []Access `yaml:"contexts" json:"contexts"`
}

// Access has the addresses of a cluster's coordinators and the credentials of the client.
type Access struct {
	Name      string   `yaml:"name" json:"name"`
	Endpoints []string `yaml:"endpoints" json:"endpoints"`
	CA        string   `yaml:"ca,omitempty" json:"ca,omitempty"`                 // file with the certificates to trust; "": the system's
	TokenFile string   `yaml:"token_file,omitempty" json:"token_file,omitempty"` // "": KELVIN_TOKEN
	Insecure  bool     `yaml:"insecure,omitempty" json:"insecure,omitempty"`     // allow connections without TLS to any address
}

// contextPath returns the path of the file of contexts.
func contextPath() (string, error) {
	if path := os.Getenv(ConfigVariable); path != "" {
		return path, nil
	}
	dir, err := owner.ConfigDir()
	if err != nil {
		return "", fmt.Errorf("contexts: %w, want %s with the path of a file", err, ConfigVariable)
	}
	return filepath.Join(dir, "config.yaml"), nil
}

// readContexts reads the file of contexts; without a file there are none.
func readContexts() (contextFile, error) {
	var f contextFile
	path, err := contextPath()
	if err != nil {
		return f, err
	}
	text, err := files.ReadText(path)
	if errors.Is(err, fs.ErrNotExist) {
		return f, nil
	}
	if err != nil {
		return f, fmt.Errorf("contexts: %w", err)
	}
	if err := yaml.UnmarshalWithOptions(text, &f, yaml.Strict()); err != nil {
		line, _, _ := strings.Cut(err.Error(), "\n")
		return f, console.UsageErrorf("contexts: %s: %s", path, line)
	}
	return f, nil
}

func (f contextFile) write() error {
	link, err := contextPath()
	if err != nil {
		return err
	}
	path := link
	text, err := yaml.Marshal(f)
	if err != nil {
		return fmt.Errorf("contexts: %w", err)
	}
	if to, err := os.Readlink(path); err == nil { // write to the target of a link instead of replacing the link
		if path = to; !filepath.IsAbs(to) {
			path = filepath.Join(filepath.Dir(link), to)
		}
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return fmt.Errorf("contexts: %w", err)
	}
	return runs.WriteFile(path, text)
}

func (f contextFile) find(name string) int {
	return slices.IndexFunc(f.Contexts, func(c Access) bool { return c.Name == name })
}

// readContext reads the file of contexts, and returns it with the index of a context that must be in it.
func readContext(name string) (contextFile, int, error) {
	f, err := readContexts()
	i := f.find(name)
	if err == nil && i < 0 {
		err = errNoContext(name)
	}
	return f, i, err
}

// HasDefault reports whether the environment or the current context names a cluster. A file of contexts that cannot be read may do so.
func HasDefault() bool {
	contexts, err := readContexts()
	return err != nil || cmp.Or(os.Getenv(ServerVariable), contexts.Current) != ""
}

// errNoContext returns a *api.Error, which has the right code.
func errNoContext(name string) error {
	return &api.Error{Code: api.NotFound, Message: fmt.Sprintf("context %q: there is none", name), Next: "see `coordinator ctx list`"}
}

// Flags are the flags of commands that talk to coordinators.
type Flags struct {
	server              []string
	tokenFile, ca, name string
	insecure            bool
	asAuthority         bool // the client gets the key that lies beside the file of the authority, if there is one
	patience            time.Duration
	cmd                 *cobra.Command // that has them; nil: none
}

// Add adds the flags to a command.
func (f *Flags) Add(cmd *cobra.Command) {
	f.cmd = cmd
	cmd.Flags().StringSliceVar(&f.server, "server", nil, "`URLs` of the coordinators, with commas between (default: the variable "+ServerVariable+", else the current context)")
	cmd.Flags().StringVar(&f.tokenFile, "token-file", "", "`file` with the token (default: the variable "+api.TokenVariable+", else the context's)")
	cmd.Flags().StringVar(&f.ca, "ca", "", "`file` with the certificates of authorities to trust (default: the variable "+CAVariable+", else the context's)")
	cmd.Flags().BoolVar(&f.insecure, "insecure", false, "connect without TLS to any address, if something else encrypts the network (default: the variable "+api.InsecureVariable+", else the context's)")
	cmd.Flags().StringVar(&f.name, "context", "", "`name` of the context to use instead of the current one")
	cmd.Flags().Var(experiment.Duration(&f.patience, 10*time.Second), "patience", "how long to try again while no coordinator answers or none leads; 0 tries once")
	if err := cmd.RegisterFlagCompletionFunc("context", completeContexts); err != nil {
		panic(err) // cannot happen: the flag exists
	}
}

// Named reports whether a cluster is named by a flag.
func (f *Flags) Named() bool { return len(f.server) > 0 || f.name != "" }

// Access determines the cluster from flags, environment and contexts. The token of a context is only sent to the context's own server.
func (f *Flags) Access() (Access, error) {
	var a Access
	switch servers := os.Getenv(ServerVariable); {
	case len(f.server) > 0 && f.name != "":
		return a, console.FlagErrorf("--server, --context", "both name a cluster, want one of them")
	case len(f.server) > 0:
		a.Endpoints = f.server
	case servers != "" && f.name == "":
		a.Endpoints = strings.Split(servers, ",")
	default:
		file, err := readContexts()
		if err != nil {
			return a, err
		}
		name := f.name
		if name == "" {
			if name = file.Current; name == "" {
				return a, console.UsageErrorf("no coordinator known: want --server URL, %s, or a context: `coordinator ctx set NAME --server URL`", ServerVariable)
			}
		}
		i := file.find(name)
		if i < 0 {
			return a, errNoContext(name)
		}
		a = file.Contexts[i]
	}
	if f.tokenFile != "" {
		a.TokenFile = f.tokenFile
	} else if os.Getenv(api.TokenVariable) != "" {
		a.TokenFile = ""
	}
	if f.ca != "" {
		a.CA = f.ca
	} else if ca := os.Getenv(CAVariable); ca != "" {
		a.CA = ca
	}
	if f.cmd != nil && console.Changed(f.cmd, "insecure") { // the flag may be --insecure=false
		a.Insecure = f.insecure
	} else if os.Getenv(api.InsecureVariable) == "1" {
		a.Insecure = true
	}
	return a, nil
}

// Open makes a client. Close it.
func (f *Flags) Open() (*api.Client, error) {
	if f.patience < 0 {
		return nil, console.FlagErrorf("--patience", "%v, want 0 or more", f.patience)
	}
	a, err := f.Access()
	if err != nil {
		return nil, err
	}
	return f.client(a)
}

// client makes a client of a cluster. Close it.
func (f *Flags) client(a Access) (_ *api.Client, err error) {
	cfg := api.Config{Endpoints: a.Endpoints, Patience: max(f.patience, 1), Insecure: a.Insecure}
	if a.TokenFile != "" || os.Getenv(api.TokenVariable) != "" { // without a token, the coordinators explain what is missing
		if cfg.Token, err = api.ExperimentToken(a.TokenFile); err != nil {
			return nil, console.UsageError{Err: err}
		}
	}
	if a.CA != "" {
		loaded, err := certs.Load(certs.Files{CA: a.CA}, nil)
		if err != nil {
			return nil, console.FlagErrorf("--ca", "%w", err)
		}
		cfg.TLS = loaded.Client()
		if f.asAuthority && cfg.Token == "" {
			pair, err := tls.LoadX509KeyPair(a.CA, strings.TrimSuffix(a.CA, filepath.Ext(a.CA))+"-key.pem")
			if err == nil { // otherwise the user's secret may do, and the coordinator says what it wants
				cfg.TLS.Certificates = []tls.Certificate{pair}
			}
		}
	}
	client, err := api.New(cfg)
	if err != nil {
		return nil, console.FlagErrorf("--server", "%w", err)
	}
	return client, nil
}

// With calls do with a client for the cluster.
func (f *Flags) With(cmd *cobra.Command, do func(ctx context.Context, c *api.Client) error) error {
	c, err := f.Open()
	if err != nil {
		return err
	}
	defer c.Close()
	return do(cmd.Context(), c)
}

// withUntilInterrupt is with for commands that run until Ctrl-C, which is not a failure for them.
func (f *Flags) withUntilInterrupt(cmd *cobra.Command, do func(ctx context.Context, c *api.Client) error) error {
	err := f.With(cmd, do)
	if cmd.Context().Err() != nil {
		return nil
	}
	return err
}

func newContextCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:     "ctx",
		Aliases: []string{"context"},
		Short:   "Remember clusters by name",
		Long: `Save clusters under names: the URLs of their coordinators, the authorities to trust, and the file with the token. They are
stored in ~/.config/kelvin/config.yaml, below XDG_CONFIG_HOME, or in the file named by KELVIN_CONFIG. Commands use the
current context, unless --server, --context or KELVIN_SERVER is set.`,
	}
	cmd.AddCommand(newContextListCommand(), newContextUseCommand(), newContextSetCommand(), newContextCurrentCommand(), newContextDeleteCommand())
	return cmd
}

func newContextListCommand() *cobra.Command {
	var out console.OutputFlag
	cmd := &cobra.Command{Use: "list", Aliases: []string{"ls"}, Short: "List the contexts", Args: console.NoArgs}
	out.Add(cmd)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		f, err := readContexts()
		if err != nil {
			return err
		}
		if f.Contexts == nil {
			f.Contexts = []Access{}
		}
		return out.Print(cmd.OutOrStdout(), f, func() *console.Sheet {
			s := &console.Sheet{Header: []string{"current", "name", "endpoints", "token file", "CA"}, Wide: 2}
			for _, c := range f.Contexts {
				mark := ""
				if c.Name == f.Current {
					mark = "*"
				}
				s.Row(mark, c.Name, strings.Join(c.Endpoints, ", "), console.OrDash(c.TokenFile), console.OrDash(c.CA))
			}
			return s
		})
	}
	return cmd
}

func newContextUseCommand() *cobra.Command {
	return &cobra.Command{
		Use: "use NAME", Short: "Make a context the current one", Args: ExactlyOneName, ValidArgsFunction: completeContexts,
		RunE: func(cmd *cobra.Command, args []string) error {
			f, i, err := readContext(args[0])
			if err != nil {
				return err
			}
			f.Current = args[0]
			if err := f.write(); err != nil {
				return err
			}
			return console.Printf(cmd.OutOrStdout(), "commands go to %s: %s\n", args[0], strings.Join(f.Contexts[i].Endpoints, ", "))
		},
	}
}

func newContextSetCommand() *cobra.Command {
	var server []string
	var tokenFile, ca string
	var insecure bool
	cmd := &cobra.Command{
		Use:   "set NAME",
		Short: "Make a context, or change one",
		Long: `Make a context, or change those settings of one for which you give flags. The first context becomes the current one. Only
the name of the token file is saved, not the token.`,
		Example: "  coordinator ctx set lab --server https://a.lab:8443,https://b.lab:8443 --ca lab-ca.pem --token-file ~/.kelvin-token",
		Args:    ExactlyOneName, ValidArgsFunction: completeContexts,
	}
	cmd.Flags().StringSliceVar(&server, "server", nil, "`URLs` of the coordinators, with commas between")
	cmd.Flags().StringVar(&tokenFile, "token-file", "", "`file` with the token")
	cmd.Flags().StringVar(&ca, "ca", "", "`file` with the certificates of authorities to trust")
	cmd.Flags().BoolVar(&insecure, "insecure", false, "connect without TLS to any address, if something else encrypts the network")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		f, err := readContexts()
		if err != nil {
			return err
		}
		i := f.find(args[0])
		if i < 0 {
			if len(server) == 0 {
				return console.FlagErrorf("--server", "missing, want the URL of a coordinator for the new context %s", args[0])
			}
			f.Contexts, i = append(f.Contexts, Access{Name: args[0]}), len(f.Contexts)
		}
		c := &f.Contexts[i]
		if cmd.Flags().Changed("insecure") {
			c.Insecure = insecure
		}
		if len(server) > 0 {
			client, err := api.New(api.Config{Endpoints: server, Insecure: c.Insecure})
			if err != nil {
				return console.FlagErrorf("--server", "%w", err)
			}
			client.Close()
			c.Endpoints = server
		}
		// Make the paths absolute, since commands run in any folder.
		for _, file := range []struct {
			flag, value string
			into        *string
		}{{"token-file", tokenFile, &c.TokenFile}, {"ca", ca, &c.CA}} {
			if !cmd.Flags().Changed(file.flag) {
				continue
			}
			if *file.into = file.value; file.value != "" {
				if *file.into, err = filepath.Abs(file.value); err != nil {
					return advice.Flagf("--"+file.flag, "%w", err)
				}
			}
		}
		if f.Current == "" {
			f.Current = args[0]
		}
		return f.write()
	}
	return cmd
}

func newContextCurrentCommand() *cobra.Command {
	return &cobra.Command{
		Use: "current", Short: "Print the name of the current context", Args: console.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			f, err := readContexts()
			if err != nil {
				return err
			}
			if f.Current == "" {
				return &api.Error{Code: api.NotFound, Message: "no current context", Next: "`coordinator ctx use NAME` sets one"}
			}
			return console.Printf(cmd.OutOrStdout(), "%s\n", f.Current)
		},
	}
}

func newContextDeleteCommand() *cobra.Command {
	return &cobra.Command{
		Use: "delete NAME", Short: "Forget a context", Args: ExactlyOneName, ValidArgsFunction: completeContexts,
		RunE: func(cmd *cobra.Command, args []string) error {
			f, i, err := readContext(args[0])
			if err != nil {
				return err
			}
			f.Contexts = slices.Delete(f.Contexts, i, i+1)
			if f.Current == args[0] {
				f.Current = ""
			}
			return f.write()
		},
	}
}

// ExactlyOneName is cobra's ExactArgs(1) with an error that helps.
func ExactlyOneName(cmd *cobra.Command, args []string) error {
	if len(args) != 1 {
		return console.UsageErrorf("%d names, want one: %s", len(args), cmd.UseLine())
	}
	if args[0] == "" { // probably a shell variable that is not set
		return console.UsageErrorf("an empty name: %s", cmd.UseLine())
	}
	return nil
}
