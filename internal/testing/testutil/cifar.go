package testutil

import (
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"
)

// CIFAR writes a folder like that of CIFAR-10's binary version, with n images in each of its six files, and returns its path. The images
// are waves with some noise. Image i of a file has the label i mod 10, and the mean 38 + 20·label.
func CIFAR(t testing.TB, n int) string {
	t.Helper()
	const side = 32
	random := rand.New(rand.NewPCG(1, 2))
	files := map[string][]byte{"batches.meta.txt": []byte("airplane\nautomobile\nbird\ncat\ndeer\ndog\nfrog\nhorse\nship\ntruck\n\n")}
	for _, name := range []string{"data_batch_1", "data_batch_2", "data_batch_3", "data_batch_4", "data_batch_5", "test_batch"} {
		var file []byte
		for i := range n {
			file = append(file, byte(i%10))
			phase := random.Float64()
			for j := range 3 * side * side {
				wave := 20 * math.Sin(2*math.Pi*(phase+float64(j)/side))
				file = append(file, byte(28+20*(i%10)+int(wave)+random.IntN(21)))
			}
		}
		files[name+".bin"] = file
	}
	dir := t.TempDir()
	for name, content := range files {
		if err := os.WriteFile(filepath.Join(dir, name), content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}
