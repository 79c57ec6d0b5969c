package experiment

// The tests of this package need the defaults of the floor above, which they cannot import. recipes_test.go sets these.
var (
	Load              func(path string, sets []string) (*Config, error)
	Parse, ParseLocal func(name string, raw []byte, sets []string) (*Config, error)
	Resolve           func(*Config) *Config
	KeepDefaults      func(c, earlier *Config)
	CompleteLength    func(c *Config, rows int)
	OverrideSampling  func(c *Config, sets []string) (*Config, error)
)

func decide(c *Config) (*Config, []error) { return Resolve(c), nil }
