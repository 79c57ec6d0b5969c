package advice

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
)

// Render returns a finding in one line.
func (c Caller) Render(f Finding) string {
	problem, remedies := c.Restate(f.Problem), c.RenderRemedies(f)
	if remedies == "" {
		return problem
	}
	return problem + cmp.Or(f.Lead, "; do: ") + remedies
}

// RenderAll renders each of some findings.
func (c Caller) RenderAll(findings []Finding) (lines []string) {
	for _, f := range findings {
		lines = append(lines, c.Render(f))
	}
	return lines
}

// RenderRemedies returns what helps against a finding. It leaves out the settings that no call takes.
func (c Caller) RenderRemedies(f Finding) string {
	c.Task = cmp.Or(c.Task, Train)
	var parts, separators []string
	needsTraining := false
	for _, r := range ListRemedies(f) {
		words, by := c.renderRemedy(r)
		if words != "" {
			parts = append(parts, strings.TrimSuffix(words+", "+r.Why, ", "))
			separators = append(separators, r.Separator)
			needsTraining = needsTraining || by == Train && c.Task != Train
		}
	}
	for i := 1; i < len(parts); i++ {
		usual := ", or "
		if slices.Contains(separators[i+1:], "") {
			usual = ", "
		}
		parts[i] = cmp.Or(separators[i], usual) + parts[i]
	}
	if needsTraining {
		parts = append(parts, ", in a new "+names{"`coordinator train`", "kelvin.train", "kelvin.Train"}.in(c.Language))
	}
	return strings.Join(parts, "")
}

// ListRemedies returns the remedies of some findings. Those against the problems of a model help only in its training.
func ListRemedies(findings ...Finding) (all []Remedy) {
	for _, f := range findings {
		for _, r := range f.Remedies {
			if subject := Lookup(f.Code).Subject; subject != "" && subject != Chains && r.Key != "" {
				r.In = cmp.Or(r.In, Train)
			}
			all = append(all, r)
		}
	}
	return all
}

// renderRemedy returns the words of a remedy, and the task that takes it; "" if none does.
func (c Caller) renderRemedy(r Remedy) (string, Task) {
	before, after, isInline := strings.Cut(r.Words, "{}")
	by, found := c.FindCall(r)
	setting := by.Spell(r.Key, r.Value)
	switch {
	case r.Key == "" && r.In == SampleEnergy && c.Task == SampleGiven: // A trained model has no priors or bounds to change.
		return "", ""
	case r.Key == "":
		return r.Words, ""
	case c.Task == OwnLoop && ownLoopWords[r.Key] != "":
		return ownLoopWords[r.Key], ""
	case by.Task == Resume && c.Task == Train:
		setting = c.Spell("resume", true) + " and " + setting
	case c.Language == Stored && (!found || by.Task != Train):
		return strings.Replace(r.Words, "{}", r.Key, 1), ""
	case !found || c.Task == OwnLoop && by.Language != c.Language:
		return "", ""
	case by.Language != c.Language || by.Task != c.Task && by.Task != Train:
		setting = c.spellCall(by, setting)
	case isInline && r.Change != "set" && (c.Language <= Command || r.Value == nil):
		return before + by.Spell(r.Key, nil) + after, by.Task
	}
	if isInline && r.Change == "set" {
		return before + setting + after, by.Task
	}
	return strings.Replace(r.Words, "{}", r.Key, 1) + " (" + setting + ")", by.Task
}

// Sentence capitalises a message and ends it with a full stop; "" stays "".
func Sentence(text string) string {
	if text == "" {
		return ""
	}
	return strings.ToUpper(text[:1]) + text[1:] + "."
}

// Restate returns a stored text for the caller. The findings that it quotes are rendered again.
func (c Caller) Restate(text string, quoted ...Finding) string {
	return c.renameOptions(c.replaceFindings(text, quoted), true)
}

func (c Caller) replaceFindings(text string, quoted []Finding) string {
	var pairs []string
	for _, f := range quoted {
		if len(f.Remedies) > 0 {
			pairs = append(pairs, f.String(), c.Render(f), Sentence(f.String()), Sentence(c.Render(f)))
		}
	}
	return strings.NewReplacer(pairs...).Replace(text)
}

// renameOptions gives Python and Go their names for the flags that a line mentions, and with keys, Python its keywords for "key: value".
// Such lines are no findings: they come from the checks of flags, from other processes or from earlier versions. Quoted text stays.
func (c Caller) renameOptions(text string, keys bool) string {
	if c.Language <= Command {
		return text
	}
	var out []string
	inCommand, inQuotes := false, false
	for words := strings.Split(text, " "); len(words) > 0; {
		word, used := words[0], 1
		if !inCommand && !inQuotes {
			word, used = c.renameOption(words, keys && c.Language == Python)
		}
		inCommand = inCommand != (strings.Count(words[0], "`")%2 == 1)
		inQuotes = inQuotes != (strings.Count(words[0], `"`)%2 == 1)
		if last := len(out) - 1; last >= 0 && word != words[0] && strings.TrimLeft(out[last], "(") == strings.TrimRight(word, ":)")+"," {
			out[last] = strings.TrimSuffix(out[last], strings.TrimLeft(out[last], "(")) + word // Two flags are one keyword.
		} else {
			out = append(out, word)
		}
		words = words[used:]
	}
	return strings.Join(out, " ")
}

// renameOption returns the first of some words, or what replaces it together with its value, and how many words that is.
func (c Caller) renameOption(words []string, keys bool) (string, int) {
	open, name, end := splitPunctuation(words[0])
	next, nextEnd := "", ""
	if len(words) > 1 {
		_, next, nextEnd = splitPunctuation(words[1])
	}
	flag, isFlag := strings.CutPrefix(name, "--")
	isFlag = isFlag && flag != "" && strings.Trim(flag, "abcdefghijklmnopqrstuvwxyz-") == ""
	key := cmp.Or(flagKeys[flag], flag)
	hasValue := end == "" && (json.Valid([]byte(next)) || slices.Contains([]string{"sampler", "backend", "numbering", "path"}, flag) && next != "")
	switch set, value, isSet := strings.Cut(next, "="); {
	case keys && end == ":" && isKey(name) && (json.Valid([]byte(next)) || nextEnd != "" || len(words) == 2 || slices.Contains([]string{"keep", "drop", "refuse"}, next)):
		key = name
	case !isFlag:
		return words[0], 1
	case flag == "set" && isSet && isKey(set):
		key, next = set, value
	case flag == "tempering" && isSet:
		key, next = "tempering."+set, value
	case flag == "set" && isSet || hasValue && c.findName(key) == "":
		return open + c.spellCall(Caller{Language: Command, Task: c.Task}, name+" "+next) + nextEnd, 2
	case !hasValue:
		return open + c.Name(key) + end, 1
	}
	var value any
	if json.Unmarshal([]byte(next), &value) != nil && next != "…" {
		value = next
	}
	return open + c.Spell(key, value) + nextEnd, 2
}

func splitPunctuation(word string) (open, core, end string) {
	rest := strings.TrimLeft(word, "(")
	core = strings.TrimRight(rest, ",;:.)")
	return word[:len(word)-len(rest)], core, rest[len(core):]
}
