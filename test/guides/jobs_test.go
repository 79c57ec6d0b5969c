package guides_test

import (
	"image"
	"image/png"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
)

// The guides by job, each in a folder of its own: their commands as they stand, and the files that they promise.
func TestGuidesByJob(t *testing.T) {
	long(t, "docs/start.md and howto/images.md as they stand")
	for page, makes := range map[string][]string{
		"howto/images.md": {"runs/photos/report.html", "runs/mnist/samples.png", "runs/digits-transformer/samples.png", "threes.npz", "threes.png", "sheet.png"},
		"start.md":        {"new.csv", "runs/particles/report.html", "orders.yaml", "runs/orders/report.html"},
	} {
		t.Run(strings.TrimSuffix(filepath.Base(page), ".md"), func(t *testing.T) {
			dir, env := checkout(t, 0)
			s := newShell(t, dir, env)
			photos(t, filepath.Join(dir, "photos"))
			python(t, s, dir, page)
			for _, c := range readPage(t, page) {
				text, _, _ := strings.Cut(c.text, "  #")
				if strings.Contains(text, "/path/to/mnist") { // which the reader downloads
					text = strings.Replace(text, "/path/to/mnist", mnist(t), 1) + " --set train.steps=24"
				}
				if strings.HasPrefix(text, "coordinator train photos/") { // the reader's own
					text += " --set train.steps=24 --set data.resize=8,8"
				}
				if text == "coordinator train digits/transformer.yaml" { // minutes, and only its files are checked
					text += " --set train.steps=50"
				}
				if strings.HasPrefix(text, "python3 ") {
					needPython(t)
				}
				output := s.do(command{c.line, text, c.want})
				t.Logf("line %d: $ %s\n%s", c.line, text, output)
				if text == "bin/coordinator train examples/particles.yaml" {
					const nearTruth = 8.95 + 4*0.045 // the entropy of the particles, and the standard error of a mean over 2,000 test rows
					hasNLLBelow(t, filepath.Join(dir, "runs", "particles"), nearTruth)
				}
			}
			for _, name := range makes {
				if info, err := os.Stat(filepath.Join(dir, name)); err != nil || info.Size() == 0 {
					t.Errorf("no %s: %v", name, err)
				}
			}
		})
	}
}

func TestAskGuide(t *testing.T) {
	long(t, "docs/howto/ask.md as it stands, with a short training of the digits")
	dir, env := checkout(t, 0)
	source, err := filepath.Abs("../../python")
	if err != nil {
		t.Fatal(err)
	}
	s := newShell(t, dir, append(env, "PYTHONPATH="+source, "PYTHONDONTWRITEBYTECODE=1", "KELVIN_PROGRAM="+filepath.Join(dir, "bin", "coordinator")))
	for _, c := range readPage(t, "howto/ask.md") {
		if strings.Contains(c.text, "digits/noise.yaml") {
			c.text += " --set train.steps=200 --set model.hidden=[32]"
		} else if strings.Contains(c.text, "--label 3") {
			c.text += " --burn 50 --gap 20"
		}
		output := s.do(c)
		if strings.Contains(c.text, " sample ") && !strings.Contains(c.text, "--label") && !regexp.MustCompile(`verdict: (mixes|reliable|exact)`).MatchString(output) {
			t.Errorf("line %d: want reliable samples:\n%s", c.line, output)
		}
		if strings.Contains(c.text, "--labels odd") { // as good as the isolation forest of the page
			found := regexp.MustCompile(`ROC curve (\S+):`).FindStringSubmatch(output)
			if found == nil {
				t.Errorf("line %d: no area under the ROC curve", c.line)
			} else if area, err := strconv.ParseFloat(found[1], 64); err != nil || area < 0.98 {
				t.Errorf("line %d: area under the ROC curve %s, want 0.98", c.line, found[1])
			}
		}
	}
	needPython(t)
	for _, code := range pythonOf(t, "howto/ask.md") {
		write(t, dir, "page.py", code)
		s.do(command{text: "python3 page.py"})
	}
	if filled := read(t, filepath.Join(dir, "filled.csv")); regexp.MustCompile(`(?m)^,|,,|,$`).MatchString(filled) {
		t.Errorf("filled.csv has an empty cell:\n%s", filled)
	}
}

// The exported file has the run's log densities in onnxruntime.
func TestServeGuide(t *testing.T) {
	long(t, "docs/howto/serve.md as it stands")
	needPython(t)
	dir, env := checkout(t, 0)
	s := newShell(t, dir, withPackage(t, dir, env))
	for _, c := range readPage(t, "howto/serve.md") {
		s.do(c)
	}
	write(t, dir, "page.py", strings.Join(pythonOf(t, "howto/serve.md"), "")+`
import kelvin
assert abs(log_prob - kelvin.open("runs/two-moons").log_prob(x)).max() < 1e-3
`)
	s.do(command{text: "python3 page.py"})
}

func TestFlowsGuide(t *testing.T) {
	long(t, "docs/howto/flows.md as it stands")
	needPython(t)
	dir, env := checkout(t, 0)
	write(t, dir, "page.py", strings.Join(pythonOf(t, "howto/flows.md"), "")+`
assert abs(np.asarray(again) - x[:100]).max() < 1
assert abs(log_prob.mean() + np.log(2 * np.pi * np.e * 10 * 15)) < 0.4  # the entropy, within four standard errors
`)
	newShell(t, dir, withPackage(t, dir, env)).do(command{text: "python3 page.py"})
}

// mnist makes a folder with images in the format of MNIST.
func mnist(t *testing.T) string {
	dir, idx := t.TempDir(), []byte{0, 0, 8, 3, 0, 0, 1, 0, 0, 0, 0, 28, 0, 0, 0, 28} // 256 images of 28 × 28 bytes
	for i := range 256 * 28 * 28 {
		idx = append(idx, byte(i*i>>8))
	}
	for _, part := range []string{"train", "t10k"} {
		if err := os.WriteFile(filepath.Join(dir, part+"-images-idx3-ubyte"), idx, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// photos makes a folder of small images with two classes.
func photos(t *testing.T, dir string) {
	t.Helper()
	for i := range 6 {
		sub := filepath.Join(dir, []string{"cats", "dogs"}[i%2])
		if err := os.MkdirAll(sub, 0o755); err != nil {
			t.Fatal(err)
		}
		f, err := os.Create(filepath.Join(sub, strconv.Itoa(i)+".png"))
		if err != nil {
			t.Fatal(err)
		}
		picture := image.NewGray(image.Rect(0, 0, 8, 8))
		for at := range picture.Pix {
			picture.Pix[at] = byte(at * (i + 1))
		}
		if err := png.Encode(f, picture); err != nil {
			t.Fatal(err)
		}
		if err := f.Close(); err != nil {
			t.Fatal(err)
		}
	}
}

// python runs the blocks of Python of a page, which write the files of its commands.
func python(t *testing.T, s *shell, dir, page string) {
	t.Helper()
	for _, code := range pythonOf(t, page) {
		needPython(t)
		write(t, dir, "page.py", code)
		s.do(command{text: "PYTHONPATH=examples/python python3 page.py"})
	}
}
