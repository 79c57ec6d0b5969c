package clustercmd

import (
	"archive/tar"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/backups"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

func newBackupCommand() *cobra.Command {
	var cluster Flags
	cmd := &cobra.Command{
		Use:   "backup FILE|FOLDER",
		Short: "Write everything that the coordinators hold to a file or folder",
		Long: `Write a consistent copy of the whole state of the cluster, while experiments continue: experiments, tokens, quotas, and
checkpoints with their files. The backup is either complete or not written at all. It contains the secrets of the cluster,
so protect it like a private key.

If the argument is a folder (an existing one, or a name that ends with a slash), its backups share their files, so that only
new files are downloaded. The leader can make such backups automatically, see ` + "`coordinator serve --backup-dir`" + `.`,
		Example: "  coordinator backup kelvin-$(date +%F).tar\n  coordinator backup /mnt/backups/ --keep 30d",
		Args:    console.ExactlyOneFile,
	}
	cluster.Add(cmd)
	var keep time.Duration
	cmd.Flags().Var(experiment.Duration(&keep, 0), "keep", "in a folder, remove backups of this cluster that are older than this one by this time; the last three are kept (default: none)")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if keep < 0 || keep > 0 && !backups.IsFolder(args[0]) {
			return console.FlagErrorf("--keep", "%v, want a positive time, for a folder", keep)
		}
		if err := console.CheckFreeName("backup", args[0], "tar"); err != nil && !backups.IsFolder(args[0]) {
			return err
		}
		return cluster.With(cmd, func(ctx context.Context, c *api.Client) error {
			if backups.IsFolder(args[0]) {
				return backupInto(ctx, cmd, c, args[0], keep)
			}
			var n int64
			err := runs.WriteSecret(args[0], func(w io.Writer) (err error) {
				n, err = c.Backup(ctx, w)
				return err
			})
			if err != nil {
				return err
			}
			if err := console.Printf(cmd.OutOrStdout(), "%s → %s\n", console.FormatSize(float64(n)), args[0]); err != nil {
				return err
			}
			file, err := os.Open(args[0])
			if err != nil {
				return err
			}
			defer file.Close()
			moment, _, err := backups.ReadMoment(tar.NewReader(file))
			if err != nil {
				return err
			}
			return lacking(args[0], moment.Manifest)
		})
	}
	cmd.AddCommand(newBackupVerifyCommand(), newBackupListCommand())
	return cmd
}

// backupTries limits how often a backup into a folder starts again, because a checkpoint was replaced before its files were copied.
const backupTries = 5

func backupInto(ctx context.Context, cmd *cobra.Command, c *api.Client, dir string, keep time.Duration) error {
	folder, err := backups.Create(dir, 0, nil)
	if err != nil {
		return fmt.Errorf("backup: %w", err)
	}
	if err := noteDamaged(cmd, dir); err != nil {
		return err
	}
	fetch := func(ctx context.Context, d ledger.Digest) (io.ReadCloser, int64, error) {
		file, err := os.CreateTemp(dir, ".blob-")
		if err != nil {
			return nil, 0, err
		}
		content := &passing{file}
		n, err := c.Blob(ctx, d.String(), file)
		if err == nil {
			_, err = file.Seek(0, io.SeekStart)
		}
		if err != nil {
			return nil, 0, errors.Join(err, content.Close())
		}
		return content, n, nil
	}
	for try := 1; ; try++ {
		var moment backups.Moment
		err := c.BackupState(ctx, func(r io.Reader) (err error) {
			moment, _, err = backups.ReadMoment(tar.NewReader(r))
			return err
		})
		if err != nil {
			return err
		}
		release := c.KeepBlobs(ctx, moment.Manifest.Blobs)
		added, err := folder.Add(ctx, moment, fetch)
		release()
		if fault, is := errors.AsType[*api.Error](err); is && fault.Code == api.NotFound && try < backupTries {
			continue // files that were copied are kept
		}
		if err != nil {
			return fmt.Errorf("backup: %w", err)
		}
		if keep > 0 {
			if _, err := folder.Prune(ctx, keep); err != nil {
				return fmt.Errorf("old backups: %w", err)
			}
		}
		news := "no new file"
		if added.Blobs > 0 {
			news = fmt.Sprintf("%d new %s, %s", added.Blobs, console.Plural(added.Blobs, "file"), console.FormatSize(float64(added.Bytes)))
		}
		if err := console.Printf(cmd.OutOrStdout(), "%s → %s\n", news, filepath.Join(dir, added.Name)); err != nil {
			return err
		}
		return lacking(filepath.Join(dir, added.Name), moment.Manifest)
	}
}

// noteDamaged names the backups in a folder that the command skips. path may also be a file or one backup.
func noteDamaged(cmd *cobra.Command, path string) error {
	for _, fault := range backups.Damaged(path) {
		if err := console.Printf(cmd.ErrOrStderr(), "note: skipped a %v: delete its folder, or repair it\n", fault); err != nil {
			return err
		}
	}
	return nil
}

// lacking returns an error if something is missing in a backup.
func lacking(path string, m backups.Manifest) error {
	if lack := m.Lack(); lack != "" {
		return console.PartialError{Err: fmt.Errorf("%s: %s", path, lack)}
	}
	return nil
}

// passing is a temporary file that is removed when it is closed.
type passing struct{ *os.File }

func (p *passing) Close() error { return errors.Join(p.File.Close(), os.Remove(p.Name())) }

func newBackupVerifyCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "verify FILE|FOLDER",
		Short: "Check that a backup can be restored, by reading all of it",
		Long: `Read a whole backup and check that it can be restored. For a folder, this is the newest backup in it, unless you name
another; you must name one if the folder has backups of several clusters. No cluster is needed.`,
		Example: "  coordinator backup verify /mnt/backups\n  coordinator backup verify kelvin-2026-11-25.tar",
		Args:    console.ExactlyOneFile,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := noteDamaged(cmd, args[0]); err != nil {
				return err
			}
			m, n, err := verifyBackup(cmd.Context(), args[0])
			if err != nil {
				return fmt.Errorf("%s: %w", args[0], err)
			}
			state, err := ledger.Restore(m.State)
			if err != nil {
				return err
			}
			experiments := len(state.Experiments())
			word := "whole"
			if len(m.Manifest.Missing) > 0 {
				word = "not complete"
			}
			if err := console.Printf(cmd.OutOrStdout(), "%s: %d %s of cluster %s, as of %s; %d %s, %s\n", word, experiments, console.Plural(experiments, "experiment"), m.Manifest.Cluster, m.Manifest.At.Format(time.RFC3339),
				len(m.Named), console.Plural(len(m.Named), "file"), console.FormatSize(float64(n))); err != nil {
				return err
			}
			return lacking(args[0], m.Manifest)
		},
	}
}

func verifyBackup(ctx context.Context, path string) (m backups.Moment, bytes int64, err error) {
	if backups.IsFolder(path) {
		dir, name, err := backups.Find(path)
		if err != nil {
			return m, 0, err
		}
		m, open, err := backups.Read(dir, name)
		if err != nil {
			return m, 0, err
		}
		bytes, err = m.Verify(ctx, open)
		return m, bytes, err
	}
	file, err := os.Open(path)
	if err != nil {
		return m, 0, err
	}
	defer file.Close()
	return backups.VerifyTar(file)
}

// backupList is what `coordinator backup ls` shows.
type backupList struct {
	Items []listedBackup `json:"items"`
}

type listedBackup struct {
	Name    string    `json:"name"`
	At      time.Time `json:"at"`
	Cluster string    `json:"cluster"`
	Files   int       `json:"files"`
}

func newBackupListCommand() *cobra.Command {
	var out console.OutputFlag
	cmd := &cobra.Command{
		Use: "ls FOLDER", Aliases: []string{"list"},
		Short: "List the backups in a folder",
		Args:  console.ExactlyOneFile,
	}
	out.Add(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		all, err := backups.List(args[0])
		if err != nil {
			return err
		}
		if err := noteDamaged(cmd, args[0]); err != nil {
			return err
		}
		list := backupList{Items: []listedBackup{}}
		for _, b := range all {
			list.Items = append(list.Items, listedBackup{b.Name, b.At, b.Cluster, len(b.Blobs)})
		}
		return out.Print(cmd.OutOrStdout(), list, func() *console.Sheet {
			s := &console.Sheet{Header: []string{"name", "made", "files", "cluster"}}
			for _, b := range list.Items {
				s.Row(b.Name, console.FormatSince(b.At), fmt.Sprint(b.Files), b.Cluster)
			}
			return s
		})
	}
	return cmd
}

func newRestoreCommand() *cobra.Command {
	var cluster Flags
	var force string
	cmd := &cobra.Command{
		Use:   "restore FILE|FOLDER",
		Short: "Restore a backup to a new cluster",
		Long: `Restore a backup to a new cluster without experiments. To restore it to a cluster that has some, which will be lost, use
--force with the id of that cluster from ` + "`coordinator version`" + `. Afterwards the tokens of the backup are valid. For a folder,
the newest backup in it is restored, unless you name another; you must name one if it has backups of several clusters.`,
		Example: "  coordinator restore kelvin-2026-11-25.tar\n  coordinator restore /mnt/backups/2026-11-25T03-00-00Z",
		Args:    console.ExactlyOneFile,
	}
	cluster.Add(cmd)
	cmd.Flags().StringVar(&force, "force", "", "the `id` of the cluster whose state will be lost")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if err := noteDamaged(cmd, args[0]); err != nil {
			return err
		}
		length, open, err := restorable(cmd.Context(), args[0])
		if err != nil {
			return err
		}
		return cluster.With(cmd, func(ctx context.Context, c *api.Client) error {
			got, err := c.Restore(ctx, length, open, force)
			if err != nil {
				return err
			}
			return console.Printf(cmd.OutOrStdout(), "%d %s restored to cluster %s\n", got.Experiments, console.Plural(got.Experiments, "experiment"), got.Cluster)
		})
	}
	return cmd
}

// restorable returns a backup as a tar stream, and its length in bytes.
func restorable(ctx context.Context, path string) (length int64, open func() (io.ReadCloser, error), err error) {
	info, err := os.Stat(path)
	if err != nil {
		return 0, nil, fmt.Errorf("backup: %w", err)
	}
	if info.Mode().IsRegular() {
		return info.Size(), func() (io.ReadCloser, error) { return os.Open(path) }, nil
	}
	if !info.IsDir() {
		return 0, nil, console.UsageErrorf("backup %s: neither file nor folder, want one that `coordinator backup` wrote", path)
	}
	dir, name, err := backups.Find(path)
	if err != nil {
		return 0, nil, fmt.Errorf("backup: %w", err)
	}
	moment, blobs, err := backups.Read(dir, name)
	if err != nil {
		return 0, nil, fmt.Errorf("backup: %w", err)
	}
	if length, err = moment.TarSize(ctx, blobs); err != nil {
		return 0, nil, fmt.Errorf("backup: %w", err)
	}
	return length, func() (io.ReadCloser, error) {
		r, w := io.Pipe()
		go func() { w.CloseWithError(moment.WriteTar(ctx, w, blobs)) }()
		return r, nil
	}, nil
}
