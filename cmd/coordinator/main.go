// Command coordinator trains, samples, evaluates and plots energy-based models, and serves and administers a cluster. Package internal/cli has
// the commands.
package main

import "github.com/kelvin-ebm/kelvin/internal/cli"

func main() { cli.Main() }
