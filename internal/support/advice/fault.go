package advice

import (
	"errors"
	"fmt"
	"strings"
)

// This file makes errors that carry the flag or the key of an experiment that they are about, so that programs need not read their text.
//
//	err := advice.Keyf("model.frozen", "leaves no parameter to train") // model.frozen: leaves no parameter to train
//	key := advice.KeyOf(fmt.Errorf("build: %w", err))                   // model.frozen

type keyError struct {
	key string
	error
}

func (e keyError) Unwrap() error { return e.error }

// Keyf returns an error about a key or a section of an experiment. Its text begins with the key and a colon.
func Keyf(key, format string, args ...any) error {
	return keyError{key, fmt.Errorf("%s: %w", key, fmt.Errorf(format, args...))}
}

// InSection returns an error of [Keyf] with the section before its key. Any other error is about the whole section.
func InSection(section string, err error) error {
	if inner, is := err.(keyError); is {
		return keyError{section + "." + inner.key, fmt.Errorf("%s.%w", section, err)}
	}
	return Keyf(section, "%w", err)
}

// KeyOf returns the outermost key that an error is about; "" for none.
func KeyOf(err error) string {
	found, _ := errors.AsType[keyError](err)
	return found.key
}

type flagError struct {
	flag string
	error
}

func (e flagError) Unwrap() error { return e.error }

// Flagf returns an error about a flag. Its text begins with the subject and a colon. The subject is a flag, which a value or further flags may
// follow: "--samples", "--set a.b=c" or "--lower, --upper".
func Flagf(subject, format string, args ...any) error {
	flag, _, _ := strings.Cut(subject, " ")
	return WithFlag(strings.TrimSuffix(flag, ","), fmt.Errorf("%s: %w", subject, fmt.Errorf(format, args...)))
}

// WithFlag says which flag an error is about, and leaves its text as it is.
func WithFlag(flag string, err error) error { return flagError{flag, err} }

// FlagOf returns the outermost flag that an error is about, with its dashes; "" for none.
func FlagOf(err error) string {
	found, _ := errors.AsType[flagError](err)
	return found.flag
}
