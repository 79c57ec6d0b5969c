package experiment

// This file tells new runs on text from those that earlier versions stored, which guessed encodings and took more lines for comments.

// fillTextKeys gives a new run on text a key that such runs lack: data.comments for a table, and else data.encoding.
func (c *Config) fillTextKeys() {
	if c.dataTakes("comments") {
		fill(c, "data.comments", &c.Data.Comments, "auto")
	} else if c.dataTakes("encoding") {
		fill(c, "data.encoding", &c.Data.Encoding, "utf-8")
	}
}
