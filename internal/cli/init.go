package cli

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/examples"
	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/runs/autoconfig"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

func newInitCommand() *cobra.Command {
	var dir string
	var force bool
	cmd := &cobra.Command{
		Use:   "init [DATA|EXAMPLE]",
		Short: "Write an experiment for your data or an example, or list the examples",
		Long: `Write an experiment with comments for your data: a table, an alignment, an array or a folder of images. The command says
which recipe it has chosen; --set adds keys. Or write a built-in example with its data, or list the examples. For data with
the name of an example, write ./NAME.

If a file with the same name and other content exists, nothing is written, except with --force.`,
		Example: `  coordinator init orders.csv --set data.leave_out=[comment]
  coordinator init photos/ --set data.resize=16,16
  coordinator init
  coordinator init two-moons && coordinator train two-moons.yaml
  coordinator init digits/conv --dir experiments`,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) > 1 {
				return console.UsageErrorf("%d examples or files, want one: %s", len(args), cmd.UseLine())
			}
			return nil
		},
		ValidArgsFunction: func(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
			return examples.Names(), cobra.ShellCompDirectiveDefault
		},
	}
	sets := console.AddSetFlag(cmd)
	cmd.Flags().StringVar(&dir, "dir", ".", "the `folder` to write to")
	cmd.Flags().BoolVar(&force, "force", false, "overwrite files that are there")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		w := cmd.OutOrStdout()
		var files []string
		var err error
		switch {
		case len(args) == 1 && !isExample(args[0]) && autoconfig.IsData(args[0]):
			files, err = initData(cmd, args[0], *sets, dir, force)
		case len(args) == 1 && !isExample(args[0]) && filepath.Ext(args[0]) != "" && !console.IsExperiment(args[0]):
			err = console.UsageErrorf("%s: no file with data, and no example: `coordinator init` lists these", args[0])
		case len(*sets) > 0:
			err = console.FlagErrorf("--set", "is for an experiment of your own data; give it to `coordinator train` for an example")
		case len(args) == 1:
			files, err = initExample(cmd, args[0], dir, force)
		default:
			return listExamples(w)
		}
		if err != nil {
			return err
		}
		return console.Printf(w, "%s\nnext: %s\n", strings.Join(files, "\n"), runlog.CommandLine("coordinator", "train", files[0]))
	}
	return cmd
}

func isExample(name string) bool {
	_, err := examples.Text(name)
	return err == nil
}

func listExamples(w io.Writer) error {
	s := &console.Sheet{Header: []string{"example", "what it shows"}, Notes: []string{"`coordinator init EXAMPLE` writes one, and `coordinator init FILE` one for your data"}}
	for _, name := range examples.Names() {
		s.Row(name, console.Shorten(examples.About(name), 110))
	}
	return s.Render(w, false)
}

// initExample writes an example, and returns its files, the experiment first.
func initExample(cmd console.Call, name, dir string, force bool) ([]string, error) {
	shadowed := autoconfig.IsData(name) && !console.HasExperiments(name)
	files, err := examples.Write(name, dir, force)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, console.UsageError{Err: err}
	}
	if err == nil && shadowed {
		err = console.Printf(cmd.ErrOrStderr(), "note: this is the built-in example; for your data in %s, use `coordinator init ./%[1]s`\n", name)
	}
	return files, err
}

// initData writes the experiment for data, and returns its file.
func initData(cmd console.Call, path string, sets []string, dir string, force bool) ([]string, error) {
	_, choice, err := console.Loading{}.Load(cmd, path, sets)
	if err != nil {
		return nil, err
	}
	if choice == nil {
		return nil, console.UsageErrorf("%s: an experiment already, want data or the name of an example", path)
	}
	for _, note := range choice.Notes {
		if err := console.Printf(cmd.ErrOrStderr(), "note: %s\n", note); err != nil {
			return nil, err
		}
	}
	if console.IsInFolder(dir, path) {
		return nil, console.FlagErrorf("--dir", "%s is within %s, where the experiment would be taken for data: name a folder outside", dir, path)
	}
	text, err := choice.File(dir)
	if err != nil {
		return nil, err
	}
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return nil, err
	}
	file := filepath.Join(dir, choice.Config.Name+".yaml")
	if force {
		return []string{file}, files.WriteAtomic(file, text, 0o666)
	}
	if err = writeNew(file, text); errors.Is(err, fs.ErrExist) {
		err = fmt.Errorf("%s: %w with other content, use --force to overwrite it, or --dir for another folder", file, fs.ErrExist)
	}
	return []string{file}, err
}

// leaveExperiment writes the experiment of a run on data into the working directory, under the first name that is free or has the same
// text. The run is complete without it, so a file that cannot be written is only a note.
func leaveExperiment(w io.Writer, choice *autoconfig.Choice) error {
	text, err := choice.File(".")
	if err == nil && console.IsInFolder(".", choice.Config.Data.Path) {
		err = errors.New("it would lie among the data")
	}
	file := choice.Config.Name + ".yaml"
	if err == nil {
		err = writeNew(file, text)
	}
	for n := 2; errors.Is(err, fs.ErrExist); n++ {
		file = fmt.Sprintf("%s-%d.yaml", choice.Config.Name, n)
		err = writeNew(file, text)
	}
	if err != nil {
		return console.Printf(w, "note: the experiment was not written (%v); `coordinator init` with --dir writes it elsewhere\n", err)
	}
	return console.Printf(w, "the experiment is in %s, with comments\n", file)
}

// writeNew writes a file unless it exists. If it does and has other content, the error wraps fs.ErrExist.
func writeNew(path string, text []byte) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
	if errors.Is(err, fs.ErrExist) {
		if old, failed := files.ReadText(path); failed == nil && bytes.Equal(old, text) {
			return nil
		}
	}
	if err != nil {
		return err
	}
	_, err = f.Write(text)
	if err = errors.Join(err, f.Close()); err != nil {
		return errors.Join(err, os.Remove(path))
	}
	return nil
}
