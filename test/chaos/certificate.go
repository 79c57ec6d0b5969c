//go:build linux

package chaos

import (
	"fmt"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/certs"
)

// shortLife is how long the certificate is valid that a coordinator gets from expire.
const shortLife = 2 * time.Second

// expire gives a coordinator a certificate that soon ends; heal renews it.
func (c *Cluster) expire(co *Coordinator) (whom string, heal func() error, err error) {
	if c.authority == nil {
		return "", nil, fmt.Errorf("chaos: the certificate of %s cannot end, want ClusterConfig.Certificates", co.Name)
	}
	_, err = c.authority.Renew(co.Name, shortLife)
	return co.Name, func() error {
		_, err := c.authority.Renew(co.Name, certs.Year)
		return err
	}, err
}
