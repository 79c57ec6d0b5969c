package transport

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"

	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// check refuses options that contradict each other, and secrets that other users of the machine could read.
func (o Options) check() error {
	ways := 0
	for _, given := range []string{o.User, o.Token, o.Credentials} {
		if given != "" {
			ways++
		}
	}
	switch {
	case (o.URL == "") == (o.Server == nil):
		return errors.New("give a URL or a server in this process, not both")
	case strings.Contains(o.URL, "@"):
		return errors.New("a URL with a user or a secret before an @: give those separately")
	case ways > 1:
		return errors.New("a user, a token and credentials, give at most one of them")
	case o.User != "" && o.Server != nil:
		return fmt.Errorf("user %s at a server in this process, remove it: such a connection may do everything", o.User)
	case o.User == "" && (o.Secret != "" || o.SecretFile != ""):
		return errors.New("a secret without a user")
	case o.User != "" && (o.Secret == "") == (o.SecretFile == ""):
		return fmt.Errorf("user %s, give a secret or a file with it, not both", o.User)
	}
	return nil
}

// secret returns the user's secret. It is read for every connection, since the file may have changed.
func (o Options) secret() (string, error) {
	if o.SecretFile == "" {
		return o.Secret, nil
	}
	data, err := files.ReadText(o.SecretFile)
	if err != nil {
		return "", fmt.Errorf("secret of user %s: %w", o.User, err)
	}
	return strings.TrimSpace(string(data)), nil
}

// asUser returns the options to log in as a user. The connection tries again after a refusal, since a new server may not know the experiment yet.
func (o Options) asUser(notify func(Event)) []nats.Option {
	show := func() (string, string) {
		secret, err := o.secret()
		if err != nil {
			notify(Event{Unauthorized, "", err})
		}
		return o.User, secret
	}
	return []nats.Option{nats.UserInfoHandler(show), nats.IgnoreAuthErrorAbort()}
}

// refusedBy reports whether err means that the server has denied permission.
func refusedBy(err error) bool {
	for _, e := range []error{nats.ErrAuthorization, nats.ErrAuthExpired, nats.ErrAuthRevoked, nats.ErrAccountAuthExpired, nats.ErrPermissionViolation} {
		if errors.Is(err, e) {
			return true
		}
	}
	return false
}

// denied returns the subject of a permission violation, and whether it was about a message or a subscription. Only the text of the NATS
// error has both.
func denied(err error) (subject string, message bool) {
	for _, what := range []string{"Publish", "Subscription"} {
		if _, quoted, found := strings.Cut(err.Error(), what+` to "`); found {
			subject, _, _ = strings.Cut(quoted, `"`)
			return subject, what == "Publish"
		}
	}
	return "", false
}

// authenticator limits the users of a server to their own experiment.
type authenticator struct {
	experiment func(user, secret string) (uint64, bool)
}

// Check implements the server's interface.
func (a authenticator) Check(c server.ClientAuthentication) bool {
	if remote := c.RemoteAddress(); remote != nil && remote.Network() == "pipe" { // a connection from this process
		return true
	}
	shown := c.GetOpts()
	if shown.Username == "" {
		return false
	}
	experiment, ok := a.experiment(shown.Username, shown.Password)
	if ok {
		c.RegisterUser(&server.User{Username: shown.Username, Permissions: permissions(SubjectsOf(experiment))})
	}
	return ok
}

// answerTime is how long after a request its answer may be sent.
const answerTime = 10 * time.Second

// permissions returns the permissions of a member of an experiment. It may answer every request that it gets, including those of the
// coordinator, whose reply subjects are outside of the experiment.
func permissions(s Subjects) *server.Permissions {
	return &server.Permissions{
		Publish:   &server.SubjectPermission{Allow: []string{s.all()}},
		Subscribe: &server.SubjectPermission{Allow: []string{s.all(), s.inbox() + ".>"}},
		Response:  &server.ResponsePermission{MaxMsgs: 1, Expires: answerTime},
	}
}
