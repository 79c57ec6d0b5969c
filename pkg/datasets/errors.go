package datasets

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/notice"
)

// FileError is a fault in a data file that the user can correct. Its text is that of Err.
type FileError struct {
	Path         string
	Line, Column int // place in a text file, from 1; 0 if not known
	Err          error
}

func (e *FileError) Error() string { return e.Err.Error() }
func (e *FileError) Unwrap() error { return e.Err }

// place matches how readers give the place of an error after the path: points.csv:3:7, or family.fasta: line 3.
var place = regexp.MustCompile(`^:(\d+)(?::(\d+))?: |^: line (\d+)\b`)

// inFile makes a FileError from an error of reading a file. If the error's text begins with a place in the file, Line and Column are set.
func inFile(path string, err error) error {
	if _, known := errors.AsType[*FileError](err); err == nil || known {
		return err
	}
	e := &FileError{Path: path, Err: err}
	if _, rest, found := strings.Cut(err.Error(), path); found {
		if m := place.FindStringSubmatch(rest); m != nil {
			e.Line, _ = strconv.Atoi(m[1] + m[3]) // one of the two groups is empty
			e.Column, _ = strconv.Atoi(m[2])
		}
	}
	return e
}

// Tell sets the function that gets lines about work on data that takes more than some seconds, such as fitting a mixture. nil, the default,
// is silent.
func Tell(listen func(line string)) { notice.Listen(listen) }

func tell(line string) { notice.Say(line) }

// foreign is a format that people have but that cannot be read: how its files begin, what it is called, and how to convert it. In way, FILE
// stands for the name of the file in quotes, and STEM. for the same without its ending.
type foreign struct{ magic, what, way string }

const (
	unpackIt   = "unpack it, or pack it with gzip"
	folderOf   = "use the folder that it is in"
	leadsTo    = "use the file that it leads to"
	toParquet  = ".to_parquet(STEM.parquet)"
	savedArray = "use numpy.save(STEM.npy, "
)

// foreignFiles are known by their first bytes.
var foreignFiles = []foreign{
	{"\x89PNG", "a single image", folderOf},
	{"\xff\xd8\xff", "a single image", folderOf},
	{"GIF8", "a single image", folderOf},
	{"II*\x00", "a single image", folderOf},
	{"MM\x00*", "a single image", folderOf},
	{"\x89HDF\r\n", "an HDF5 file", savedArray + "h5py.File(FILE)[NAME][()]), NAME being one of its datasets"},
	{"MATLAB 7.3", "a MATLAB file", savedArray + "h5py.File(FILE)[NAME][()].T), NAME being one of its variables"},
	{"MATLAB 5.0", "a MATLAB file", savedArray + "scipy.io.loadmat(FILE)[NAME]), NAME being one of its variables"},
	{"CDF\x01", "a NetCDF file", savedArray + "scipy.io.netcdf_file(FILE).variables[NAME][:])"},
	{"CDF\x02", "a NetCDF file", savedArray + "scipy.io.netcdf_file(FILE).variables[NAME][:])"},
	{"%%MatrixMarket", "a Matrix Market file", "use scipy.sparse.save_npz(STEM.npz, scipy.sparse.csr_matrix(scipy.io.mmread(FILE)))"},
	{"SIMPLE  =", "a FITS file", savedArray + "astropy.io.fits.getdata(FILE))"},
	{legacyTorch, "a file of PyTorch before 1.6", "use torch.save(torch.load(FILE, weights_only=True), FILE) by a newer one"},
	{"\x80\x02", pickleFile, pickleWay}, {"\x80\x03", pickleFile, pickleWay}, {"\x80\x04", pickleFile, pickleWay}, {"\x80\x05", pickleFile, pickleWay},
	{"ARROW1\x00", "a Feather file", "use pandas.read_feather(FILE)" + toParquet},
	{"FEA1", "a Feather file", "use pandas.read_feather(FILE)" + toParquet},
	{"\xff\xff\xff\xff", "a stream of Arrow", "use pyarrow.ipc.open_stream(FILE).read_pandas()" + toParquet},
	{"ORC", "an ORC file", "use pandas.read_orc(FILE)" + toParquet},
	{"Obj\x01", "an Avro file", "save its records as Parquet or JSON Lines"},
	{"\xd0\xcf\x11\xe0", "an old Excel file, or one with a password", "save it as .xlsx without a password"},
	{"SQLite format 3", "an SQLite database", "use pandas.read_sql(\"select * from NAME\", sqlite3.connect(FILE))" + toParquet},
	{"<stata_dta", "a Stata file", "use pandas.read_stata(FILE)" + toParquet},
	{"$FL2", "an SPSS file", "use pandas.read_spss(FILE)" + toParquet},
	{"$FL3", "an SPSS file", "use pandas.read_spss(FILE)" + toParquet},
	{"\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\xc2\xea\x81\x60", "a SAS file", "use pandas.read_sas(FILE)" + toParquet},
	{"RDX2\n", "a file of R data", "use write.csv(NAME, STEM.csv) after load(FILE)"},
	{"RDX3\n", "a file of R data", "use write.csv(NAME, STEM.csv) after load(FILE)"},
	{"X\n\x00\x00", "a file of R data", "use write.csv(readRDS(FILE), STEM.csv)"},
	{"#NEXUS", "an alignment in NEXUS format", "use Bio.AlignIO.convert(FILE, \"nexus\", STEM.fasta, \"fasta\")"},
	{"!!AA_MULTIPLE_ALIGNMENT", "an alignment in MSF format", "use Bio.AlignIO.convert(FILE, \"msf\", STEM.fasta, \"fasta\")"},
	{"!!NA_MULTIPLE_ALIGNMENT", "an alignment in MSF format", "use Bio.AlignIO.convert(FILE, \"msf\", STEM.fasta, \"fasta\")"},
	{"```json", "JSON between the marks of a chat or a Markdown page", "keep only the lines between them"},
	{"GGUF", "the weights of a language model", "want data"},
	{"%PDF", "a PDF file", "want a table or an array"},
	{"<!DOCTYPE html", "a page of the web", leadsTo},
	{"<!doctype html", "a page of the web", leadsTo},
	{"<html", "a page of the web", leadsTo},
	{"version https://git-lfs", "a pointer of Git LFS", "use the file itself, as git lfs pull fetches it"},
	{"BZh", "packed by bzip2", unpackIt},
	{"\xfd7zXZ", "packed by xz", unpackIt},
	{"(\xb5/\xfd", "packed by zstd", unpackIt},
	{"\x04\"M\x18", "packed by lz4", unpackIt},
	{"7z\xbc\xaf'\x1c", "a 7-Zip archive", "unpack its file"},
	{"Rar!\x1a\x07", "a RAR archive", "unpack its file"},
}

const (
	pickleFile = "a Python pickle, which may hold programs and is not read"
	pickleWay  = savedArray + "pandas.read_pickle(FILE)) of an array, or pandas.read_pickle(FILE)" + toParquet + " of a table"

	// torchvision downloads this version, whose files are dictionaries.
	cifarPickles = "the Python version of CIFAR-10, whose pickles may hold programs and are not read"
	cifarWay     = "use the folder cifar-10-batches-bin of the binary version, from cifar-10-binary.tar.gz"
)

// foreignArchives are zip archives, known by a file in them.
var foreignArchives = []foreign{
	{"xl/workbook.bin", "a binary Excel workbook", "save it as .xlsx"},
	{"content.xml", "a file of LibreOffice", "save its sheet as .xlsx or CSV"},
	{"Index/Document.iwa", "a file of Apple Numbers", "export its table as .xlsx or CSV"},
	{"word/document.xml", "a Word file", "save its table as .xlsx or CSV"},
	{".zgroup", "a Zarr store", savedArray + "zarr.open(FILE)[NAME][:])"},
}

// foreignFolders are known by a file in them.
var foreignFolders = []foreign{
	{".zarray", "a Zarr array", savedArray + "zarr.open(FILE)[:])"},
	{".zgroup", "a Zarr store", savedArray + "zarr.open(FILE)[NAME][:])"},
	{"zarr.json", "a Zarr store", savedArray + "zarr.open(FILE)[NAME][:])"},
	{"data_batch_1", cifarPickles, cifarWay},
	{filepath.Join("cifar-10-batches-py", "data_batch_1"), cifarPickles, cifarWay},
	{"dataset_info.json", "a data set of Hugging Face", "use datasets.load_from_disk(FILE)" + toParquet},
	{"dataset_dict.json", "data sets of Hugging Face", "use datasets.load_from_disk(FILE)[\"train\"]" + toParquet},
}

// error names the file, its format and how to convert it.
func (f foreign) error(path string) error {
	name := filepath.Base(path)
	way := strings.ReplaceAll(f.way, "FILE", strconv.Quote(name))
	for {
		before, after, ok := strings.Cut(way, "STEM.")
		if !ok {
			return fmt.Errorf("%s: %s, %s", path, f.what, way)
		}
		end := strings.IndexAny(after+")", "), ")
		way = before + strconv.Quote(strings.TrimSuffix(name, filepath.Ext(name))+"."+after[:end]) + after[end:]
	}
}

// foreignFile returns an error that names the format if it is known but cannot be read; nil for all other files.
func (f File) foreignFile() error {
	if names := f.archive(); names != nil {
		for _, known := range foreignArchives {
			if slices.Contains(names, known.magic) {
				return known.error(f.Path)
			}
		}
		return fmt.Errorf("%s: a zip archive without arrays or tables (%s), unpack its file", f.Path, listed(names))
	}
	if len(f.Head) > 262 && string(f.Head[257:262]) == "ustar" {
		return fmt.Errorf("%s: a tar archive, unpack its file", f.Path)
	}
	if f.begins("\x80") && isCIFARPickle(f.Path) {
		return foreign{what: cifarPickles, way: cifarWay}.error(f.Path)
	}
	for _, known := range foreignFiles {
		if f.begins(known.magic) {
			return known.error(f.Path)
		}
	}
	if ending := strings.ToLower(filepath.Ext(f.Path)); slices.Contains([]string{".pkl", ".pickle", ".pt", ".pth", ".joblib"}, ending) {
		return foreign{what: pickleFile, way: pickleWay}.error(f.Path)
	}
	return nil
}

// foreignFolder is foreignFile for folders.
func foreignFolder(path string) error {
	for _, known := range foreignFolders {
		if _, err := os.Stat(filepath.Join(path, known.magic)); err == nil {
			return known.error(path)
		}
	}
	return nil
}
