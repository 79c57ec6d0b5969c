package compiled

import (
	"fmt"
	"strings"
	"testing"
)

// writeProgram expands lines of the form "result kind operand…" into StableHLO. All values are 8×8, except for the vector of weights, the
// result "stepped", and beta, which has a number for each row. The operands of a slice are the vector and the number of a parameter.
func writeProgram(lines string) string {
	const (
		vector = "tensor<999xf32>"
		matrix = "tensor<8x8xf32>"
		column = "tensor<8x1xf32>"
	)
	text := fmt.Sprintf("func.func @main(%%x: %s, %%context: %[1]s, %%reference: %[1]s, %%beta: %s, %%theta_aliases_output_0: %s) -> %[1]s {\n", matrix, column, vector)
	for line := range strings.Lines(strings.ReplaceAll(lines, "theta", "theta_aliases_output_0")) {
		words := strings.Fields(line)
		if len(words) == 0 {
			continue
		}
		operands, attributes, from, to := words[2:], "", matrix, matrix
		switch {
		case words[1] == "slice":
			operands, attributes, from = words[2:3], " {\n start_indices = array<i64: "+words[3]+">\n }", vector
		case words[0] == "stepped":
			to = vector
		case len(operands) == 1 && operands[0] == "beta":
			from = column
		}
		for i := range operands {
			operands[i] = "%" + operands[i]
		}
		text += fmt.Sprintf("  %%%s = \"stablehlo.%s\"(%s)%s : (%s) -> %s\n", words[0], words[1], strings.Join(operands, ", "), attributes, from, to)
	}
	return text + "}"
}

// The names of the products say what is wanted.
func TestOnlyHiddenLayersAreRounded(t *testing.T) {
	const layers = `
		w1 slice theta 1
		w2 slice theta 2
		w3 slice theta 3
		fixed constant
		exact_first dot_general x w1
		h tanh exact_first
		rounded_second dot_general h w2
	`
	for name, lines := range map[string]string{
		"gradients": `
			row broadcast_in_dim beta
			d2 multiply row rounded_second
			rounded_for_w2 dot_general h d2
			rounded_back dot_general d2 w2
			exact_for_w1 dot_general x rounded_back
			turned transpose w1
			exact_for_x dot_general rounded_back turned`,
		"a standardised state": `
			centred subtract x fixed
			scaled multiply centred w1
			exact convolution scaled w3`,
		"states beside activations": `
			joined concatenate h x
			exact dot_general joined w3
			exact_back dot_general rounded_second w3`,
		"a context beside activations": `
			joined concatenate h context
			exact dot_general joined w3`,
		"a residual connection from the states": `
			sum add x rounded_second
			exact dot_general sum w3`,
		"indicators beside activations": `
			indicators compare x fixed
			joined concatenate h indicators
			exact dot_general joined w3`,
		"states after a step in other coordinates": `
			exact_round dot_general x reference
			moved add exact_round rounded_second
			exact_unround dot_general moved fixed
			exact dot_general exact_unround w3`,
		"a gradient in other coordinates": `
			exact_by_input dot_general rounded_second reference
			exact_by_constant dot_general rounded_second fixed`,
		"weights that activations give": `
			exact dot_general x rounded_second
			exact_back dot_general h rounded_second`,
		"normalised weights": `
			exact_gram dot_general w3 w3
			exact_norm dot_general exact_gram fixed
			normalised divide w3 exact_norm
			rounded dot_general h normalised`,
		"dropout": `
			mask compare context fixed
			kept select mask h fixed
			rounded dot_general kept w3`,
		"weights after a step of the optimizer": `
			stepped subtract theta context
			v1 slice stepped 1
			v2 slice stepped 2
			rounded dot_general h v2
			exact_for_x dot_general rounded v1`,
	} {
		hidden := findHiddenProducts(writeProgram(layers + lines))
		for _, line := range strings.Split(layers+lines, "\n") {
			result, _, _ := strings.Cut(strings.TrimSpace(line), " ")
			if want := strings.HasPrefix(result, "rounded"); hidden["%"+result] != want {
				t.Errorf("%s: %s is hidden: %t", name, result, !want)
			}
		}
	}
}
