package experiment

import (
	"encoding/json"
	"fmt"
	"reflect"
	"strings"
	"unicode"

	"github.com/invopop/jsonschema"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/couplings"
	"github.com/kelvin-ebm/kelvin/pkg/interpolants"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// Schema is the JSON schema (draft 2020-12) of an experiment's file, from which editors complete and check keys. It accepts every file that
// Load accepts. It checks each key alone, while Load also checks the keys against each other.
// empty is an experiment with nothing but defaults.
func Schema(empty *Config) ([]byte, error) {
	r := jsonschema.Reflector{
		Anonymous:                  true,
		DoNotReference:             true,
		ExpandedStruct:             true,
		RequiredFromJSONSchemaTags: true,
		FieldNameTag:               "yaml",
		Namer:                      reflect.Type.String, // needed because most sections have types called Config
		Mapper: func(t reflect.Type) *jsonschema.Schema {
			if t == reflect.TypeFor[schedules.Config]() {
				return &jsonschema.Schema{Ref: "#/$defs/number_or_schedule"}
			}
			return nil
		},
	}
	root := r.Reflect(&Config{})
	root.Title = "Kelvin experiment"
	root.Description = "Training of an energy-based model; see `coordinator config explain FILE`."
	root.Definitions = jsonschema.Definitions{"number_or_schedule": numberOrSchedule()}
	root.Required = []string{"data"}

	values, err := defaults(empty)
	if err != nil {
		return nil, err
	}
	for section := root.Properties.Oldest(); section != nil; section = section.Next() {
		annotate(section.Key, section.Value, values)
		if section.Value.Properties == nil {
			continue
		}
		for key := section.Value.Properties.Oldest(); key != nil; key = key.Next() {
			annotate(join(section.Key, key.Key), key.Value, values)
		}
	}
	data, _ := root.Properties.Get("data")
	data.AnyOf = []*jsonschema.Schema{{Required: []string{"dataset"}}, {Required: []string{"path"}}}
	train, _ := root.Properties.Get("train")
	train.Not = &jsonschema.Schema{Type: "object", Required: []string{"steps", "epochs"}}
	orWord(root, "backend", backend.Kinds())
	loss, _ := root.Properties.Get("loss")
	orWord(loss, "interpolant", interpolants.KindNames())
	orWord(loss, "coupling", append(couplings.KindNames(), "ot"))
	sampler, _ := root.Properties.Get("sampler")
	orWord(sampler, "interpolant", interpolants.KindNames())
	for path := range inSeconds {
		name, key, _ := cutSection(path)
		section, _ := root.Properties.Get(name)
		seconds, _ := section.Properties.Get(key)
		section.Properties.Set(key, &jsonschema.Schema{Description: seconds.Description, Default: seconds.Default,
			AnyOf: []*jsonschema.Schema{{Type: "number", Minimum: seconds.Minimum}, {Type: "string", Pattern: `^[0-9.]+ *[a-zA-Zµμ]+( *[0-9.]+ *[a-zA-Zµμ]+)*$`}}})
	}
	for path := range allRows {
		name, key, _ := cutSection(path)
		section, _ := root.Properties.Get(name)
		number, _ := section.Properties.Get(key)
		section.Properties.Set(key, &jsonschema.Schema{Description: number.Description, Default: number.Default,
			AnyOf: []*jsonschema.Schema{{Type: "integer", Minimum: number.Minimum}, {Type: "string", Pattern: anyCase("all")}}})
	}
	for path := range orAuto {
		name, key, _ := cutSection(path)
		section, _ := root.Properties.Get(name)
		number, _ := section.Properties.Get(key)
		section.Properties.Set(key, &jsonschema.Schema{Description: number.Description, Default: number.Default,
			AnyOf: []*jsonschema.Schema{{Type: number.Type, Minimum: "0"}, {Type: "string", Pattern: anyCase("auto")}}})
	}
	for path := range asWritten {
		name, key, _ := cutSection(path)
		section, _ := root.Properties.Get(name)
		text, _ := section.Properties.Get(key)
		if text.Items != nil {
			text = text.Items
		}
		text.Type, text.AnyOf = "", []*jsonschema.Schema{{Type: "string"}, {Type: "number"}}
	}
	for path := range severalPaths {
		_, key, _ := cutSection(path)
		text, _ := data.Properties.Get(key)
		text.Type, text.AnyOf = "", []*jsonschema.Schema{{Type: "string"}, {Type: "array", Items: &jsonschema.Schema{Type: "string"}, MinItems: new(uint64(1))}}
	}
	names, _ := data.Properties.Get("context")
	data.Properties.Set("context", &jsonschema.Schema{Description: names.Description, AnyOf: []*jsonschema.Schema{{Type: "string"}, {Type: "number"}, names}})
	codes, _ := root.Properties.Get("accept")
	root.Properties.Set("accept", &jsonschema.Schema{Description: codes.Description, AnyOf: []*jsonschema.Schema{{Type: "string"}, codes}})
	booleans(root)
	for section := root.Properties.Oldest(); section != nil; section = section.Next() {
		if section.Key != "data" { // It has keys without a default.
			orNothing(section.Value)
		}
		for path := range shortForms {
			if name, key, ok := cutSection(path); ok && name == section.Key {
				inner, _ := section.Value.Properties.Get(key)
				orNothing(inner)
			}
		}
	}
	mass, _ := sampler.Properties.Get("mass")
	sampler.Properties.Set("mass", &jsonschema.Schema{Description: mass.Description, AnyOf: []*jsonschema.Schema{{Type: "number"}, {Const: "adapt"}, {Const: "data"}, mass}})

	out, err := json.MarshalIndent(root, "", "  ")
	if err != nil {
		return nil, fmt.Errorf("experiment: schema: %w", err)
	}
	return append(out, '\n'), nil
}

// orNothing allows a section without keys, as when all of them are commented out.
func orNothing(section *jsonschema.Schema) {
	for _, choice := range section.AnyOf {
		orNothing(choice)
	}
	if section.Type == "object" {
		section.Type, section.Extras = "", map[string]any{"type": []string{"object", "null"}}
	}
}

// booleans allows words for booleans: YAML 1.2 takes yes for text, but Load accepts it.
func booleans(in *jsonschema.Schema) {
	for _, choice := range in.AnyOf {
		booleans(choice)
	}
	if in.Type == "boolean" {
		in.Type, in.AnyOf = "", []*jsonschema.Schema{{Type: "boolean"}, {Type: "string", Pattern: anyCase("true", "false", "yes", "no", "on", "off")}}
	}
	for p := in.Properties.Oldest(); p != nil; p = p.Next() {
		booleans(p.Value)
	}
}

// anyCase returns a regular expression that matches words in any case. JSON schema has no flag for that.
func anyCase(words ...string) string {
	var b strings.Builder
	for _, r := range strings.Join(words, "|") {
		if upper := unicode.ToUpper(r); upper != r {
			fmt.Fprintf(&b, "[%c%c]", r, upper)
		} else {
			b.WriteRune(r)
		}
	}
	return "^(" + b.String() + ")$"
}

// oneWord allows one of the given words in any case. Editors complete the first form.
func oneWord(words []string) []*jsonschema.Schema {
	return []*jsonschema.Schema{{Type: "string", Enum: anys(words)}, {Type: "string", Pattern: anyCase(words...)}}
}

// orWord allows writing a section as its kind alone.
func orWord(of *jsonschema.Schema, key string, kinds []string) {
	section, _ := of.Properties.Get(key)
	of.Properties.Set(key, &jsonschema.Schema{
		Description: section.Description,
		AnyOf:       append(oneWord(kinds), section),
	})
}

// defaults returns those defaults of an empty experiment that do not depend on other keys.
func defaults(c *Config) (map[string]any, error) {
	out := map[string]any{}
	for path := range c.defaults {
		section, _, _ := cutSection(path)
		value := c.field(path)
		if section == "data" || section == "model" || docs()[path].follows != "" || value.Kind() == reflect.Slice {
			continue
		}
		out[path] = value.Interface()
		if s, ok := out[path].(schedules.Config); ok {
			out[path] = s.Start
		}
	}
	return out, nil
}

// annotate adds the description and the limits of a key to its property.
func annotate(path string, s *jsonschema.Schema, defaults map[string]any) {
	d := docs()[path]
	s.Description = d.text
	if section, key, ok := cutSection(path); ok && d.text == "" {
		s.Description = describe(keyUses(section, key), len(kindsOf(section)))
	}
	if d.follows != "" {
		s.Description += "; the default follows " + d.follows
	}
	if len(d.oneOf) > 0 {
		s.Type, s.AnyOf = "", oneWord(d.oneOf)
	}
	s.Default = defaults[path]
	s.Minimum, s.ExclusiveMinimum = number(d.min), number(d.above)
	s.Maximum, s.ExclusiveMaximum = number(d.max), number(d.below)
	if s.Ref != "" && s.Default != nil {
		s.Description += fmt.Sprintf(" (default %v)", s.Default)
	}
}

func cutSection(path string) (section, key string, ok bool) {
	for i := range path {
		if path[i] == '.' {
			return path[:i], path[i+1:], true
		}
	}
	return path, "", false
}

func number(v any) json.Number {
	if v == nil {
		return ""
	}
	return json.Number(fmt.Sprint(v))
}

func anys(list []string) (out []any) {
	for _, w := range list {
		out = append(out, w)
	}
	return out
}

// numberOrSchedule allows a number, or a kind of schedule with its options.
func numberOrSchedule() *jsonschema.Schema {
	t := reflect.TypeFor[schedules.Config]()
	_, index := fields(t)
	choices := []*jsonschema.Schema{{Type: "number"}}
	for _, k := range schedules.Kinds() {
		s := &jsonschema.Schema{Type: "object", Title: k.Name, Description: k.Doc + " " + k.Formula,
			Properties: jsonschema.NewProperties(), AdditionalProperties: jsonschema.FalseSchema, Required: []string{"kind"}}
		s.Properties.Set("kind", &jsonschema.Schema{AnyOf: []*jsonschema.Schema{{Const: k.Name}, {Type: "string", Pattern: anyCase(k.Name)}}})
		for _, p := range k.Params {
			property := &jsonschema.Schema{}
			switch f := t.Field(index[p.Key]).Type; f.Kind() {
			case reflect.Pointer:
				property.Ref = "#/$defs/number_or_schedule"
			case reflect.Slice:
				property.Type, property.Items = "array", &jsonschema.Schema{Type: "integer"}
			case reflect.Int:
				property.Type = "integer"
			case reflect.Bool:
				property.Type = "boolean"
				booleans(property)
			default:
				property.Type = "number"
			}
			property.Description = p.Doc
			if p.Default == "" {
				s.Required = append(s.Required, p.Key)
			} else {
				property.Description += "; default: " + p.Default
			}
			s.Properties.Set(p.Key, property)
		}
		choices = append(choices, s)
	}
	return &jsonschema.Schema{Description: "a number, or a schedule over training steps", AnyOf: choices}
}
