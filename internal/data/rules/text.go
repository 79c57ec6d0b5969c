package rules

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// The entries of model.rules that are no rule, and the prefix of one that removes a rule.
const (
	Auto   = "auto"
	None   = "none"
	prefix = "not "
)

// Edit applies the entries of model.rules to the rules that were found, in order: "not RULE" removes one, and any other text but [Auto]
// and [None] adds one. rows fill the tables of lookups. The error names the entry.
func (s *Set) Edit(entries []string, rows [][]float64) error {
	for _, entry := range entries {
		if entry == Auto || entry == None {
			continue
		}
		text, removes := strings.CutPrefix(entry, prefix)
		r, err := s.parse(text)
		if err != nil {
			return fmt.Errorf("%q: %w", entry, err)
		}
		at := slices.Index(s.Texts(), s.text(&r))
		switch {
		case removes && at < 0:
			return fmt.Errorf("%q: the table has no such rule, want one of %q", entry, s.Texts())
		case removes:
			s.Rules = slices.Delete(s.Rules, at, at+1)
		case at >= 0:
			s.Rules[at].Given = true
		default:
			for _, row := range rows {
				s.learn(&r, row)
			}
			if r.Kind == Lookup && (len(r.Keys) == 0 || len(r.Keys) > maxKeys) {
				return fmt.Errorf("%q: %s has %d values beside one of %s, want 1 to %d", entry, s.name(r.Sources[0]), len(r.Keys), s.name(r.Target), maxKeys)
			}
			r.Given = true
			s.add(r)
		}
	}
	return nil
}

// text returns a rule as it is listed and read.
func (s *Set) text(r *Rule) string {
	source, target := s.name(r.Sources[0]), s.name(r.Target)
	switch r.Kind {
	case Order:
		if r.Strict {
			return source + " < " + target
		}
		return source + " <= " + target
	case Product:
		return fmt.Sprintf("%s = %s * %s", target, source, s.name(r.Sources[1]))
	case Calendar:
		return fmt.Sprintf("%s = %s(%s)", target, r.Part, source)
	case Lookup:
		return source + " determines " + target
	case Implication:
		return fmt.Sprintf("if %s then %s", s.testText(r.Sources[0], r.If), s.testText(r.Target, r.Then))
	case Empty:
		return fmt.Sprintf("if %s then %s is empty", s.testText(r.Sources[0], r.If), target)
	}
	var terms []string
	for k, j := range r.Sources {
		term := s.name(j)
		if factor := math.Abs(r.Factors[k]); factor != 1 {
			term = numberText(factor) + " * " + term
		}
		terms = append(terms, signText(r.Factors[k])+term)
	}
	if r.Offset != 0 {
		terms = append(terms, signText(r.Offset)+numberText(math.Abs(r.Offset)))
	}
	return target + " = " + strings.TrimPrefix(strings.Join(terms, " "), "+ ")
}

func signText(v float64) string {
	if v < 0 {
		return "- "
	}
	return "+ "
}

func numberText(v float64) string { return strconv.FormatFloat(v, 'f', -1, 64) }

func (s *Set) testText(j int, t Test) string {
	value, relation := numberText(t.Value), " = "
	if c := s.Columns[j]; !c.isNumber() {
		value = quoted(c.Values[int(t.Value)])
	}
	if t.Not {
		relation = " != "
	}
	return s.name(j) + relation + value
}

// name returns the name of a column, in quotes unless it is a plain word.
func (s *Set) name(j int) string {
	name := s.Columns[j].Name
	if _, err := strconv.ParseFloat(name, 64); err == nil || name == "if" || name == "not" {
		return strconv.Quote(name)
	}
	return quoted(name)
}

func quoted(word string) string {
	if word == "" || strings.ContainsFunc(word, func(c rune) bool { return !isLetter(c) }) {
		return strconv.Quote(word)
	}
	return word
}

func isLetter(c rune) bool { return unicode.IsLetter(c) || unicode.IsDigit(c) || c == '_' || c == '.' }

// token is a word, a text that was in quotes, or an operator.
type token struct {
	text   string
	quoted bool
}

func split(text string) (tokens []token, err error) {
	for text = strings.TrimSpace(text); text != ""; text = strings.TrimSpace(text) {
		end := strings.IndexFunc(text+" ", func(c rune) bool { return !isLetter(c) })
		switch {
		case text[0] == '"':
			literal, err := strconv.QuotedPrefix(text)
			if err != nil {
				return nil, errors.New("a quote is not closed")
			}
			word, _ := strconv.Unquote(literal) // it was found to be valid
			tokens, text = append(tokens, token{word, true}), text[len(literal):]
			continue
		case end > 0:
		case strings.ContainsAny(text[:1], "<>!=") && strings.HasPrefix(text[1:], "="):
			end = 2
		default:
			end = 1
		}
		tokens, text = append(tokens, token{text: text[:end]}), text[end:]
	}
	return tokens, nil
}

var errForm = errors.New(`want a rule such as a <= b, a = b + c, a = b * c, a = month(b), a determines b, if a = 1 then b != 0, or if a = 1 then b is empty, with "quotes" around names that are no single word`)

// parser reads a rule. After the first error, which it keeps, its results have no meaning.
type parser struct {
	*Set
	tokens []token
	err    error
}

func (p *parser) fail(err error) {
	if p.err == nil {
		p.err = err
	}
}

// take consumes the next token if it is one of the operators or keywords, and returns it; otherwise "".
func (p *parser) take(words ...string) string {
	if len(p.tokens) == 0 || p.tokens[0].quoted || !slices.Contains(words, p.tokens[0].text) {
		return ""
	}
	return p.next()
}

func (p *parser) expect(words ...string) string {
	word := p.take(words...)
	if word == "" {
		p.fail(errForm)
	}
	return word
}

func (p *parser) next() string {
	if len(p.tokens) == 0 {
		p.fail(errForm)
		return ""
	}
	text := p.tokens[0].text
	p.tokens = p.tokens[1:]
	return text
}

// number consumes the next token if it is a finite number.
func (p *parser) number() (v float64, ok bool) {
	if len(p.tokens) == 0 || p.tokens[0].quoted {
		return 0, false
	}
	v, err := strconv.ParseFloat(p.tokens[0].text, 64)
	if err != nil || math.IsNaN(v) || math.IsInf(v, 0) {
		return 0, false
	}
	p.next()
	return v, true
}

func (p *parser) sign() float64 {
	if p.take("+", "-") == "-" {
		return -1
	}
	return 1
}

func (p *parser) column() int {
	name := p.next()
	j := slices.IndexFunc(p.Columns, func(c Column) bool { return c.Name == name })
	if j < 0 {
		p.fail(fmt.Errorf("the model has no column %q; %w", name, errForm))
	}
	return max(j, 0)
}

// test reads what follows column j in a condition.
func (p *parser) test(j int) Test {
	t, c := Test{Not: p.expect("=", "==", "!=") == "!="}, p.Columns[j]
	if c.isNumber() {
		sign := p.sign()
		v, ok := p.number()
		if t.Value = sign*v + 0; !ok {
			p.fail(fmt.Errorf("%s has numbers, want one after it", c.Name))
		}
		return t
	}
	word := p.next()
	if t.Value = float64(slices.Index(c.Values, word)); t.Value < 0 {
		p.fail(fmt.Errorf("%s has no value %q, want one such as %q", c.Name, word, c.Values[0]))
	}
	return t
}

// parse reads the text of a rule, and checks that its columns suit it.
func (s *Set) parse(text string) (r Rule, err error) {
	p := &parser{Set: s}
	if p.tokens, err = split(text); err != nil {
		return r, err
	}
	if p.take("if") != "" {
		r = p.conditional()
	} else {
		r = p.relation()
	}
	if len(p.tokens) > 0 || len(r.Sources) == 0 {
		p.fail(errForm)
	}
	if p.err != nil {
		return r, p.err
	}
	columns := append([]int{r.Target}, r.Sources...)
	if len(slices.Compact(slices.Sorted(slices.Values(columns)))) < len(columns) {
		return r, errors.New("a column occurs twice, want different ones")
	}
	for _, j := range columns {
		if c := s.Columns[j]; !c.isNumber() && slices.Contains([]Kind{Order, Linear, Product, Calendar}, r.Kind) {
			return r, fmt.Errorf("%s has categories, want numbers or dates", c.Name)
		}
	}
	source, target := s.Columns[r.Sources[0]], s.Columns[r.Target]
	if r.Kind == Calendar && source.Unit == 0 {
		return r, fmt.Errorf("%s has no dates, want a column that has", source.Name)
	}
	if r.Kind == Order && source.Unit != target.Unit {
		return r, fmt.Errorf("%s and %s are counted in different units, want two numbers, or two dates of the same precision", source.Name, target.Name)
	}
	return r, nil
}

func (p *parser) conditional() Rule {
	r := Rule{Kind: Implication, Sources: []int{p.column()}}
	r.If = p.test(r.Sources[0])
	p.expect("then")
	if r.Target = p.column(); p.take("is") != "" {
		r.Kind = Empty
		p.expect("empty")
	} else {
		r.Then = p.test(r.Target)
	}
	return r
}

func (p *parser) relation() Rule {
	first := p.column()
	switch relation := p.expect("<", "<=", ">", ">=", "determines", "=", "=="); relation {
	case "<", "<=":
		return Rule{Kind: Order, Sources: []int{first}, Target: p.column(), Strict: relation == "<"}
	case ">", ">=":
		return Rule{Kind: Order, Sources: []int{p.column()}, Target: first, Strict: relation == ">"}
	case "determines":
		return Rule{Kind: Lookup, Sources: []int{first}, Target: p.column()}
	}
	if len(p.tokens) > 1 && calendarParts[p.tokens[0].text] != nil && p.tokens[1] == (token{text: "("}) {
		r := Rule{Kind: Calendar, Target: first, Part: p.next()}
		p.expect("(")
		r.Sources = []int{p.column()}
		p.expect(")")
		return r
	}
	return p.sum(first)
}

// sum reads terms such as 2 * a, b and 3 with their signs, or a product of two columns.
func (p *parser) sum(target int) Rule {
	r := Rule{Kind: Linear, Target: target}
	for sign := p.sign(); p.err == nil; sign = p.sign() {
		factor, hasFactor := p.number()
		switch {
		case !hasFactor:
			r.Sources, r.Factors = append(r.Sources, p.column()), append(r.Factors, sign)
			if len(r.Sources) == 1 && sign > 0 && r.Offset == 0 && p.take("*") != "" {
				return Rule{Kind: Product, Target: target, Sources: append(r.Sources, p.column())}
			}
		case p.take("*") != "":
			r.Sources, r.Factors = append(r.Sources, p.column()), append(r.Factors, sign*factor)
		default:
			r.Offset += sign * factor
		}
		if len(p.tokens) == 0 || p.tokens[0] != (token{text: "+"}) && p.tokens[0] != (token{text: "-"}) {
			break
		}
	}
	return r
}
