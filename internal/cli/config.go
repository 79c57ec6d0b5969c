package cli

import (
	"fmt"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/cli/reference"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
)

func newConfigCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "config",
		Short: "Explain or check an experiment's file",
	}
	cmd.AddCommand(newConfigValidateCommand(), newConfigExplainCommand(), newConfigSchemaCommand(), newConfigReferenceCommand())
	return cmd
}

func newConfigValidateCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:     "validate FILE",
		Aliases: []string{"check"},
		Short:   "Check an experiment, and show all errors",
		Long: `Check an experiment without running it, and show all faults, each with its place in the file and what would be right. The
exit code is 2 if there are any. Data files must exist, but are not read; ` + "`coordinator data show`" + ` reads them.
For data in place of an experiment, it checks the one that train would make for them.`,
		Example: "  coordinator config validate two-moons.yaml --set train.steps=100",
		Args:    console.ExactlyOneFile,
	}
	sets := console.AddSetFlag(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		c, err := console.LoadExperiment(cmd, args[0], *sets)
		if err != nil {
			return err
		}
		if err := console.CheckDataExist(c); err != nil {
			return console.UsageError{Err: err}
		}
		length := fmt.Sprintf("%d steps", c.Train.Steps)
		if c.Train.Epochs > 0 {
			length = fmt.Sprintf("%d epochs", c.Train.Epochs)
		}
		length = progress.DescribeLength(c, length)
		chains := ""
		if c.Tempering.Rungs > 0 {
			chains = fmt.Sprintf(", %d chains on %d %s", c.Tempering.Chains, c.Tempering.Rungs, console.Plural(c.Tempering.Rungs, "rung"))
			if c.Tempering.Chains == experiment.AllRows {
				chains = ", one chain for each row"
			}
		}
		batch := fmt.Sprintf("batch %d", c.Train.Batch)
		if c.Train.Batch == experiment.AllRows {
			batch = "all rows"
		}
		fmt.Fprintf(cmd.OutOrStdout(), "ok: %s: %s with %s on %s, %s%s, %s of %s, backend %s\n",
			c.Name, c.Model.Kind, c.Loss.Kind, c.Data.Dataset, c.Sampler.Kind, chains, length, batch, c.Backend.Kind)
		return nil
	}
	return cmd
}

func newConfigExplainCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "explain FILE",
		Short: "Show every key with its value, what it does, and who set it",
		Long: `Show the experiment as it would run: every key with its value, its meaning, and whether the value comes from the file (with
the line), from a flag or is the default. The output is a valid experiment file. For data in place of an experiment, it
shows the one that train would make for them.`,
		Example: "  coordinator config explain two-moons.yaml",
		Args:    console.ExactlyOneFile,
	}
	sets := console.AddSetFlag(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		c, err := console.LoadExperiment(cmd, args[0], *sets)
		if err != nil {
			return err
		}
		text, err := experiment.Explain(c)
		if err != nil {
			return err
		}
		_, err = fmt.Fprint(cmd.OutOrStdout(), text)
		return err
	}
	return cmd
}

func newConfigSchemaCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "schema",
		Short: "Print the JSON schema of an experiment's file",
		Long: `Print the JSON schema of experiment files, with which editors can complete and check the keys. For the YAML language server,
put this line at the top of the file:

  # yaml-language-server: $schema=kelvin.schema.json`,
		Example: "  coordinator config schema > kelvin.schema.json",
		Args:    console.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			schema, err := experiment.Schema(recipes.Resolve(&experiment.Config{}))
			if err != nil {
				return err
			}
			_, err = cmd.OutOrStdout().Write(schema)
			return err
		},
	}
}

func newConfigReferenceCommand() *cobra.Command {
	var out string
	cmd := &cobra.Command{
		Use:   "reference",
		Short: "Write the reference of every component as Markdown",
		Long: `Write a Markdown page for each family of components, such as energies and networks, losses and samplers, with their options,
defaults, formulas, sources and examples. Pages with the same name are replaced.`,
		Example: "  coordinator config reference --out docs/reference",
		Args:    console.NoArgs,
	}
	cmd.Flags().StringVar(&out, "out", filepath.Join("docs", "reference"), "the folder of the pages")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		pages, err := reference.Write(out)
		if err != nil {
			return err
		}
		return console.Printf(cmd.OutOrStdout(), "%d pages → %s\n", pages, out)
	}
	return cmd
}
