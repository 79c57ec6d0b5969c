package evaluate

// This file keeps figures from being reported as those of held-out rows if the model may have been trained on these.

// withholdTestFigures removes the metrics that memorised rows would improve, and what follows from them. log Z and the verdicts on the chains
// stay.
func (e Evaluator) withholdTestFigures(ev *Evaluation) {
	if ev.Withheld == "" {
		return
	}
	for _, metric := range []**float64{
		&ev.NLL, &ev.NLLDataUnits, &ev.NLLError, &ev.BitsPer, &ev.TrueNLL, &ev.DequantisedBits, &ev.DequantisedBitsBound, &ev.TrainNLL, &ev.Gap, &ev.GapError, &ev.BaseNLL,
		&ev.MixtureNLL, &ev.Gain, &ev.GainError,
		&ev.Detection, &ev.DetectionNullSD, &ev.DetectionTrain, &ev.MMD2, &ev.MMDNullSD, &ev.MMDPValue, &ev.SlicedW1, &ev.SlicedW2, &ev.BufferMMD2,
		&ev.Frechet, &ev.FrechetNull, &ev.BufferFrechet, &ev.Coverage50, &ev.Coverage90,
	} {
		*metric = nil
	}
	ev.Estimates, ev.PairsTest, ev.noisyDetection, ev.detectedBy = nil, nil, nil, nil
	ev.Overfitted, ev.PoorFit, ev.Fit = false, false, ""
	if b := ev.Blend; b != nil {
		b.NLL, b.NLLDataUnits, b.NLLError, b.MixtureNLL, b.Gain, b.GainError, b.Recommended = nil, nil, nil, nil, nil, nil, false
	}
	if c := ev.Contexts; c != nil {
		c.Coverage, c.levels = []Coverage{}, nil
	}
	ev.summariseFit()
	e.advise(ev)
}

// HasLogZ reports whether an evaluation has a log Z that is reliable.
func HasLogZ(ev *Evaluation) bool {
	return ev.LogZ != nil && (ev.NLL != nil || ev.Withheld != "") && !ev.isInDoubt()
}
