package cli

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/runs"
)

// anyPort is the default address of the page.
const anyPort = "127.0.0.1:0"

// page is the live page, served by this process.
type page struct {
	hub    *dashboard.Hub
	server *http.Server
	served chan error
	URL    string
	open   url.Values // parameters of the link
}

// openPage serves the runs of a source on an address of this machine.
func openPage(address string, source dashboard.Source) (*page, error) {
	host, _, err := net.SplitHostPort(address)
	if err != nil {
		return nil, console.UsageErrorf("page: address %q, give host:port such as %s", address, anyPort)
	}
	if ip := net.ParseIP(host); host != "localhost" && (ip == nil || !ip.IsLoopback()) {
		return nil, console.UsageErrorf("page: address %q, give one of this machine only, such as %s: from elsewhere the page can be reached through ssh -L, or by `coordinator serve`, whose page asks for a token", address, anyPort)
	}
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return nil, fmt.Errorf("page: %w, use a free port such as %s", err, anyPort)
	}
	p := &page{hub: dashboard.NewHub(source, evaluate.KeyFigures(), compareForPage), served: make(chan error, 1), URL: "http://" + listener.Addr().String() + dashboard.PagePath}
	p.hub.AllowNotes(p.hub.Key())
	p.server = &http.Server{Handler: p.hub.Handler(), ReadHeaderTimeout: 10 * time.Second, MaxHeaderBytes: 16 << 10}
	go func() { p.served <- p.server.Serve(listener) }()
	p.open = url.Values{"edit": {p.hub.Key()}}
	return p, nil
}

// Link returns the address of the page with the selected run, and with the key without which it shows nothing.
func (p *page) Link() string { return p.URL + "#" + p.open.Encode() }

// Close sends the final state to open pages and stops the server.
func (p *page) Close() error {
	p.hub.Close()
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	if err := p.server.Shutdown(ctx); err != nil { // a page is still connected
		_ = p.server.Close()
	}
	if err := <-p.served; !errors.Is(err, http.ErrServerClosed) {
		return fmt.Errorf("page: %w", err)
	}
	return nil
}

// openTrainingPage serves the page for a new run in the folder out, together with the runs next to it. The returned Live gets the updates
// of the run.
func openTrainingPage(address, out string) (*page, *dashboard.Live, error) {
	live := dashboard.NewLive()
	p, err := openPage(address, dashboard.Join(live, runs.NewGallery(filepath.Dir(filepath.Clean(out)), out)))
	if err == nil {
		p.hub.EndWith(runs.PageID(out))
		p.open.Set("run", runs.PageID(out)) // without this, the link would open the newest run
	}
	return p, live, err
}

func newUICommand() *cobra.Command {
	var listen string
	cmd := &cobra.Command{
		Use:   "ui [RUN…]",
		Short: "Show runs on a page in the browser",
		Long: `Show runs on a page in the browser: a table of all runs, and for each one its model, its curves and its ladder. You can also
compare runs. RUN is the folder of a run, or one with runs below it (default: runs). The page updates while it is open.
It can only be reached from this machine, with the link that it prints, and loads nothing from other hosts. Ctrl-C ends it.`,
		Example: `  coordinator ui
  coordinator ui runs/two-moons runs/short --listen 127.0.0.1:8080`,
		ValidArgsFunction: func(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
			return nil, cobra.ShellCompDirectiveFilterDirs
		},
	}
	cmd.Flags().StringVar(&listen, "listen", anyPort, "address of this machine; port 0 is a free one")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if len(args) == 0 {
			args = []string{"runs"}
		}
		gallery := runs.NewGallery(args...)
		for _, dir := range args {
			if _, err := os.Stat(dir); err != nil {
				return console.UsageErrorf("%s: no such folder, give that of a run (--out of `coordinator train`) or one with such folders in it", dir)
			}
		}
		p, err := openPage(listen, gallery)
		if err != nil {
			return err
		}
		if runs, err := gallery.Runs(cmd.Context()); err == nil && len(runs) > 1 {
			p.open.Set("all", "runs") // the table of runs, even if one is running
		}
		if err := console.Printf(cmd.OutOrStdout(), "%s\n", p.Link()); err != nil {
			return errors.Join(err, p.Close())
		}
		select {
		case <-cmd.Context().Done():
		case err := <-p.served:
			p.served <- err
		}
		return p.Close()
	}
	return cmd
}
