package cli

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"os"
	"os/signal"
	"regexp"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/testing/peopletest"
)

// identityProvider runs a provider that signs in everybody as ada, and writes its URL to a file: `identityprovider FILE`.
func identityProvider() {
	p, err := peopletest.New("kelvin")
	if err == nil {
		p.Person = map[string]any{"email": "ada@example.org", "groups": []string{"lab"}}
		err = runs.WriteFile(os.Args[1], fmt.Appendf(nil, `{"api": %q}`, p.URL))
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	<-ctx.Done()
	p.Close()
}

// browser opens the address that `coordinator login` has written to a file, and shows the last page: `browser FILE`.
func browser() {
	address := regexp.MustCompile(`(?m)^sign in at (.+)$`)
	var found [][]byte
	for late := time.Now().Add(time.Minute); found == nil && time.Now().Before(late); time.Sleep(10 * time.Millisecond) {
		text, _ := os.ReadFile(os.Args[1])
		found = address.FindSubmatch(text)
	}
	if found == nil {
		fmt.Fprintln(os.Stderr, "no address in", os.Args[1])
		os.Exit(1)
	}
	jar, err := cookiejar.New(nil)
	if err == nil {
		var res *http.Response
		if res, err = (&http.Client{Jar: jar}).Get(string(found[1])); err == nil {
			defer res.Body.Close()
			_, err = io.Copy(os.Stdout, res.Body)
		}
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
