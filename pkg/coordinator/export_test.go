package coordinator

// BeginCut leaves a cut on its way, as happens when one is due.
func (f *Fleet) BeginCut() error { return f.retryGenerations(f.takeCut) }

// NoteRoom is told how a write of blobs ended.
func (j *LedgerStore) NoteRoom(err error) { j.noteRoom(err) }
