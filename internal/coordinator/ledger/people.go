package ledger

import (
	"strings"
	"time"
)

// SignOut ends all sessions of a person that have begun so far. The sessions themselves are not stored: each has the time of the last SignOut
// before it, and is valid until there is a later one. The person can sign in again. An earlier time than that of the last one changes nothing.
type SignOut struct {
	Person string
	At     time.Time
}

// maxPerson is the largest size of a person's name in bytes.
const maxPerson = 256

func (v *SignOut) fields(c *coder) {
	c.person(&v.Person)
	c.time(&v.At)
	c.want(!v.At.IsZero(), "%q is signed out at no time", v.Person)
}

func (c *coder) person(v *string) {
	c.limited(v, maxPerson)
	c.want(*v != "", "no name of a person")
}

// minSignOut is the smallest size of a SignOut in a snapshot, in bytes.
const minSignOut = 4 + 1 + 8

func (s *State) peopleTable(c *coder) {
	table(c, s.people, minSignOut, (*SignOut).fields, func(v *SignOut) string { return v.Person })
}

// SignedOut returns the time of the last [SignOut] of a person, which a new session must keep; zero without one. Upper and lower case
// do not matter, since providers spell an address as its owner typed it.
func (s *State) SignedOut(person string) (last time.Time) {
	for name, out := range s.people {
		if strings.EqualFold(name, person) && out.At.After(last) {
			last = out.At
		}
	}
	return last
}

func (s *State) signOut(c SignOut) {
	if c.At.After(s.people[c.Person].At) {
		s.people[c.Person] = c
	}
}
