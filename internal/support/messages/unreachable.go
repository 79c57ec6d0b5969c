package messages

// UnreachableError means that a server does not answer: a coordinator that may have a blob, or the message server. No experiment is to blame.
type UnreachableError struct{ Err error }

func (e *UnreachableError) Error() string { return e.Err.Error() }

func (e *UnreachableError) Unwrap() error { return e.Err }
