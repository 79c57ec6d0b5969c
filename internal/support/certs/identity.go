package certs

import (
	"crypto/x509"
	"errors"
	"fmt"
	"net/url"
	"strings"
)

// Role is the role of a certificate's owner.
type Role string

// The roles.
const (
	Coordinator Role = "coordinator" // a server of the cluster
	Replica     Role = "replica"
	Client      Role = "client" // a user, or a program of a user
)

const scheme = "kelvin"

// Identity is the owner of a certificate. The certificate contains it as kelvin://<cluster>/<role>/<name>.
type Identity struct {
	Cluster string
	Role    Role
	Name    string // 1 to 64 letters, digits, dots, dashes and underscores
}

// URL returns the identity in the form of certificates.
func (id Identity) URL() *url.URL {
	return &url.URL{Scheme: scheme, Host: id.Cluster, Path: "/" + string(id.Role) + "/" + id.Name}
}

func (id Identity) String() string { return id.URL().String() }

// identityOf reads the identity of a certificate's owner. It returns an error if there is none.
func identityOf(cert *x509.Certificate) (Identity, error) {
	var found []Identity
	for _, u := range cert.URIs {
		if u.Scheme != scheme {
			continue
		}
		role, name, _ := strings.Cut(strings.TrimPrefix(u.Path, "/"), "/")
		id := Identity{u.Host, Role(role), name}
		if err := id.check(); err != nil {
			return Identity{}, fmt.Errorf("certs: %s: %w", u, err)
		}
		if id.String() != u.String() {
			return Identity{}, fmt.Errorf("certs: %s, want %s", u, id)
		}
		found = append(found, id)
	}
	if len(found) != 1 {
		return Identity{}, fmt.Errorf("certs: %d names of the form %s://cluster/role/name, want one", len(found), scheme)
	}
	return found[0], nil
}

func (id Identity) check() error {
	switch id.Role {
	case Coordinator, Replica, Client:
	default:
		return fmt.Errorf("role %q, want %s, %s or %s", id.Role, Coordinator, Replica, Client)
	}
	if !made(id.Name, 64, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-") {
		return fmt.Errorf("name %q, want 1 to 64 letters, digits, dots, dashes and underscores", id.Name)
	}
	return checkCluster(id.Cluster)
}

func checkCluster(name string) error {
	if !made(name, 63, "abcdefghijklmnopqrstuvwxyz0123456789-") || strings.Trim(name, "-") != name {
		return fmt.Errorf("cluster %q, want 1 to 63 lower-case letters, digits and dashes within", name)
	}
	return nil
}

// made reports whether a name consists of the given characters and is not too long.
func made(name string, maxLength int, of string) bool {
	return name != "" && len(name) <= maxLength && strings.Trim(name, of) == ""
}

// errPeer is returned if the peer of a connection is not a coordinator of the cluster.
var errPeer = errors.New("not a coordinator of this cluster")

// isPeer returns an error unless a certificate belongs to a coordinator of the cluster.
func isPeer(cert *x509.Certificate, cluster string) error {
	id, err := identityOf(cert)
	if err != nil {
		return fmt.Errorf("%w: %w", errPeer, err)
	}
	if id.Role != Coordinator || id.Cluster != cluster {
		return fmt.Errorf("%w: %s, want %s://%s/%s/…", errPeer, id, scheme, cluster, Coordinator)
	}
	return nil
}
