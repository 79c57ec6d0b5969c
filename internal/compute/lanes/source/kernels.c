// The kernels of package lanes, in C with the vectors of Clang: the one source of all files ending in _amd64.s and _arm64.s.
//
// A vector has 16 lanes on every processor, one row of a block each; the compiler makes 1, 2 or 4 registers of it. So arrays lie the same way
// everywhere, and each lane has the same IEEE operations in the same order: results are the same bits. Only fma() fuses (-ffp-contract=off).
// There are no calls, no writable data, and no function needs more than the 16 KiB of stack that Go gives it.
#include <stdint.h>

typedef float V __attribute__((vector_size(64)));
typedef int32_t I __attribute__((vector_size(64)));
typedef double D __attribute__((vector_size(128)));
typedef float W __attribute__((vector_size(32), aligned(4))); // 8 lanes, for turning arrays

enum { LANES = 16, PANEL = 6, GATHERED = 2 }; // PANEL outputs of a product are made at once; AVX-512 takes several panels

// Op is lanes.Op in Go. Strides are in bytes. Kernels take it as restrict: otherwise its fields would be read again after each result that is stored.
typedef struct {
	void *code;
	void *out;
	const void *a, *b, *c;
	int64_t n, m;               // arrays are [n][m] vectors
	int32_t fa, va, fb, vb, fc, vc; // from feature to feature, and from vector to vector, of each operand
	int64_t x, y, z;
	void *d, *e;
} Op;

#define INLINE static inline __attribute__((always_inline))
#define EACH _Pragma("clang loop unroll(full)") for
// With AVX2 a product has only twelve multiplications for each term, so that counting the terms one by one is a tenth of its instructions.
#if defined(__AVX2__) && !defined(__AVX512F__)
#define TERMS _Pragma("clang loop unroll_count(4)") for
#else
#define TERMS for
#endif
INLINE V ALL(float s) { return (V){s, s, s, s, s, s, s, s, s, s, s, s, s, s, s, s}; }
#define fma(a, b, c) __builtin_elementwise_fma(a, b, c)
// Asks for some lines of the cache from a place on. The processor's own prefetching begins too late for short rows.
#define AHEAD(place, lines, write) EACH (int line = 0; line < lines; line++) __builtin_prefetch((const float *)(place) + line * LANES, write)

INLINE V pick(I where, V a, V b) { return (V)((where & (I)a) | (~where & (I)b)); }
INLINE V absolute(V x) { return (V)((I)x & 0x7fffffff); }
INLINE V signed_as(V x, V sign) { return (V)((I)x | ((I)sign & (int32_t)0x80000000)); } // for x ≥ 0
INLINE V larger(V a, V b) { return pick((a > b) | (a != a), a, b); }   // NaN if one is
INLINE V smaller(V a, V b) { return pick((a < b) | (a != a), a, b); }
INLINE V at_least(V x, float least) { return pick(ALL(least) > x, ALL(least), x); } // and NaN as it is
INLINE V at_most(V x, float most) { return pick(ALL(most) < x, ALL(most), x); }
INLINE V root(V x) { return __builtin_elementwise_sqrt(x); }

// exp(x) = 2ⁿ(1 + q) for |x| < 104: gives q and n, |q| < 0.42.
INLINE V fraction(V x, I *n) {
	const V magic = ALL(0x1.8p23f);
	V t = fma(x, ALL(0x1.715476p+0f), magic), k = t - magic;
	V r = fma(k, ALL(-0x1.62e400p-1f), x);
	r = fma(k, ALL(-0x1.7f7d1cp-20f), r);
	V p = fma(ALL(0x1.a29cf6p-13f), r, ALL(0x1.6d438cp-10f));
	p = fma(p, r, ALL(0x1.110fdcp-7f));
	p = fma(p, r, ALL(0x1.5554f0p-5f));
	p = fma(p, r, ALL(0x1.555556p-3f));
	p = fma(p, r, ALL(0x1.000000p-1f));
	*n = (I)t - (I)magic;
	return fma(r * r, p, r);
}
INLINE V power(I n) { return (V)((n + 127) << 23); } // 2ⁿ for −127 < n < 128

INLINE V expv(V x) {
	I n;
	V q = fraction(at_most(at_least(x, -104), 89), &n);
	I half = n >> 1; // in two steps, so that subnormal numbers are right and too large ones infinite
	return (ALL(1) + q) * power(half) * power(n - half);
}
// exp(x) for −87 ≤ x ≤ 88, where it is a normal number.
INLINE V exp_normal(V x) {
	I n;
	V q = fraction(at_most(at_least(x, -87), 88), &n);
	return (V)((I)(ALL(1) + q) + (n << 23));
}
INLINE V expm1v(V x) {
	I n;
	V q = fraction(at_most(at_least(x, -30), 80), &n), s = power(n);
	return pick(x > ALL(80), expv(x), fma(s, q, s - ALL(1)));
}
INLINE V tanhv(V x) {
	I n;
	V q = fraction(at_least(absolute(x) * ALL(-2), -30), &n), s = power(n), t = fma(s, q, s - ALL(1)); // exp(−2|x|) − 1
	return signed_as(absolute(t) / (ALL(2) + t), x);
}
// log(x/2ⁿ) of a normal positive number.
INLINE V log_normal(V x, V n) {
	I b = (I)x - 0x3f3504f3; // the fraction lies in [√½, √2)
	V e = __builtin_convertvector(b >> 23, V) - n, f = (V)((b & 0x7fffff) + 0x3f3504f3) - ALL(1);
	V p = fma(ALL(0x1.1b43aap-4f), f, ALL(-0x1.e2e49ap-4f));
	p = fma(p, f, ALL(0x1.e64d6cp-4f));
	p = fma(p, f, ALL(-0x1.fb43dcp-4f));
	p = fma(p, f, ALL(0x1.233306p-3f));
	p = fma(p, f, ALL(-0x1.5562e0p-3f));
	p = fma(p, f, ALL(0x1.99a542p-3f));
	p = fma(p, f, ALL(-0x1.ffffeep-3f));
	p = fma(p, f, ALL(0x1.555546p-2f));
	V z = f * f;
	return fma(e, ALL(0x1.62e400p-1f), f + fma(z * f, p, fma(z, ALL(-0.5f), e * ALL(0x1.7f7d1cp-20f))));
}
INLINE V logv(V x) {
	I tiny = x < ALL(0x1p-126f);
	V y = log_normal(pick(tiny, x * ALL(0x1p24f), x), pick(tiny, ALL(24), ALL(0)));
	const V infinite = (V)((I){0} + 0x7f800000);
	y = pick(x == infinite, x, y);
	y = pick(x == ALL(0), -infinite, y);
	return pick((x < ALL(0)) | (x != x), (V)((I){0} + 0x7fc00000), y);
}
INLINE V log1pv(V x) {
	V u = ALL(1) + x, y = logv(u), rest = (x - (u - ALL(1))) / u;
	return pick(rest == rest, y + rest, y); // at −1 and at infinity there is no rest
}
// sin and cos of x. The angle is reduced in float64, which leaves all digits of any float32 of use.
INLINE void turnv(V x, V *sine, V *cosine) {
	D d = __builtin_convertvector(x, D), n = __builtin_elementwise_roundeven(d * 0x1.45f306dc9c883p-1);
	D rest = __builtin_elementwise_fma(-n, (D){0} + 0x1.921fb54442d18p+0, d);
	V r = __builtin_convertvector(__builtin_elementwise_fma(-n, (D){0} + 0x1.1a62633145c07p-54, rest), V), z;
	r = at_most(at_least(r, -1), 1), z = r * r; // no digit of an angle above 10¹⁶ is left, and its sine stays between −1 and 1
	I quarter = (I)(__builtin_convertvector(n - 4 * __builtin_elementwise_floor(n * 0.25), V) + ALL(0x1.8p23f)) & 3;
	V s = fma(fma(fma(ALL(-0x1.9956b0p-13f), z, ALL(0x1.11077ep-7f)), z, ALL(-0x1.555546p-3f)) * z, r, r);
	V c = fma(fma(fma(ALL(0x1.99eacep-16f), z, ALL(-0x1.6c0c2ep-10f)), z, ALL(0x1.55554ap-5f)), z * z, fma(z, ALL(-0.5f), ALL(1)));
	I odd = -(quarter & 1);
	*sine = (V)((I)pick(odd, c, s) ^ ((quarter & 2) << 30));
	*cosine = (V)((I)pick(odd, s, c) ^ (((quarter + 1) & 2) << 30));
}
INLINE V sinv(V x) { V s, c; turnv(x, &s, &c); return s; }
INLINE V cosv(V x) { V s, c; turnv(x, &s, &c); return c; }
INLINE V erfv(V x) {
	V a = absolute(x), z = x * x;
	V p = fma(ALL(-0x1.1fd45cp-17f), z, ALL(0x1.c77348p-14f));
	p = fma(p, z, ALL(-0x1.b99eb6p-11f));
	p = fma(p, z, ALL(0x1.55dcc6p-8f));
	p = fma(p, z, ALL(-0x1.b821e6p-6f));
	p = fma(p, z, ALL(0x1.ce2ea0p-4f));
	p = fma(p, z, ALL(-0x1.812744p-2f));
	p = fma(p, z, ALL(0x1.06eba8p-3f));
	V near = fma(x, p, x), b = at_most(a, 4);
	p = fma(ALL(0x1.e8f546p-19f), b, ALL(-0x1.ef126ep-16f)); // erfc(b) = exp(−b·p(b)) for 1 ≤ b ≤ 4
	p = fma(p, b, ALL(-0x1.173998p-13f));
	p = fma(p, b, ALL(0x1.9efda6p-9f));
	p = fma(p, b, ALL(-0x1.79e69ap-6f));
	p = fma(p, b, ALL(0x1.b0b708p-4f));
	p = fma(p, b, ALL(0x1.455644p-1f));
	p = fma(p, b, ALL(0x1.20ebb4p+0f));
	return pick(a < ALL(1), near, signed_as(ALL(1) - exp_normal(-b * p), x));
}
INLINE V logisticv(V x) { return ALL(1) / (ALL(1) + expv(-x)); }
INLINE V signv(V x) { return pick((x == ALL(0)) | (x != x), x, signed_as(ALL(1), x)); }

// One operand, [n][m].
#define UNARY(name, value) \
	void name(const Op *restrict o) { \
		const V *a = o->a; \
		V *y = o->out; \
		for (int64_t i = 0; i < o->n * o->m; i++) { V x = a[i]; y[i] = value; } \
	}
UNARY(copy, x)
UNARY(neg, -x)
UNARY(abs_, absolute(x))
UNARY(sqrt_, root(x))
UNARY(rsqrt, ALL(1) / root(x))
UNARY(exp_, expv(x))
UNARY(expm1_, expm1v(x))
UNARY(log_, __builtin_reduce_or(((I)x - 0x00800000) | (0x7f7fffff - (I)x)) < 0 ? logv(x) : log_normal(x, ALL(0)))
UNARY(log1p_, log1pv(x))
UNARY(sin_, sinv(x))
UNARY(cos_, cosv(x))
UNARY(tanh_, tanhv(x))
UNARY(erf_, erfv(x))
UNARY(logistic, logisticv(x))
UNARY(sign, signv(x))
UNARY(floor_, __builtin_elementwise_floor(x))
UNARY(ceil_, __builtin_elementwise_ceil(x))
UNARY(round_, __builtin_elementwise_roundeven(x))
UNARY(finite, (V)(x - x == ALL(0)))       // true is a lane with all bits set, false one with none
UNARY(not_, (V)~(I)x)
UNARY(number, (V)((I)x & 0x3f800000))     // 1 for truth, else 0
UNARY(truth, (V)(x != ALL(0)))

// Several operands, each with its strides: 0 for one that is the same for all features, or all vectors. x says that none has.
#define SEVERAL(name, value) \
	void name(const Op *restrict o) { \
		const char *pa = o->a, *pb = o->b, *pc = o->c; \
		V *y = o->out; \
		if (o->x) { \
			for (int64_t i = 0; i < o->n * o->m; i++) { V a = ((const V *)pa)[i], b = ((const V *)pb)[i], c = ((const V *)pc)[i]; (void)c; y[i] = value; } \
			return; \
		} \
		for (int64_t f = 0; f < o->n; f++, pa += o->fa, pb += o->fb, pc += o->fc) \
			for (int64_t v = 0; v < o->m; v++) { \
				V a = *(const V *)(pa + v * o->va), b = *(const V *)(pb + v * o->vb), c = *(const V *)(pc + v * o->vc); \
				(void)c; \
				*y++ = value; \
			} \
	}
SEVERAL(add, a + b)
SEVERAL(sub, a - b)
SEVERAL(mul, a * b)
SEVERAL(div_, a / b)
SEVERAL(max_, larger(a, b))
SEVERAL(min_, smaller(a, b))
SEVERAL(equal, (V)(a == b))
SEVERAL(unequal, (V)(a != b))
SEVERAL(greater, (V)(a > b))
SEVERAL(greater_equal, (V)(a >= b))
SEVERAL(and_, (V)((I)a & (I)b))
SEVERAL(or_, (V)((I)a | (I)b))
SEVERAL(xor_, (V)((I)a ^ (I)b))
SEVERAL(where, pick((I)a, b, c))
SEVERAL(muladd, fma(a, b, c))   // a·b + c
SEVERAL(mulsub, fma(-a, b, c))  // c − a·b

// lanes.Operand, lanes.Step and lanes.Arithmetic in Go.
typedef struct { char *at; int64_t strip; int32_t second, third; } Operand;
typedef struct { int64_t does; Operand out, a, b, c; } Step;
enum { TIMES, PLUS, TIMES_PLUS, PLUS_PRODUCT, NEGATED, DOUBLED, SQUARED, MINUS, TAKEN_FROM, OVER, UNDER, TIMES_FROM, MINUS_PRODUCT, ROOT };
enum { STRIP = 4 }; // vectors: half of the registers of AVX2 and NEON

// The x steps at c for each of n strips, from strip block·y on. A result stays in the registers for the next step.
typedef float Unaligned __attribute__((vector_size(64), aligned(4)));
#define AT(operand, u) (*(Unaligned *)(s->operand.at + i * s->operand.strip + (u & 1) * (int64_t)s->operand.second + (u >> 1) * (int64_t)s->operand.third))
#define STEP(does, value) case does: EACH (int u = 0; u < STRIP; u++) { V x = last[u]; last[u] = value; } break;
void formula(const Op *restrict o, int64_t block) {
	const Step *restrict first = o->c, *end = first + o->x;
	V last[STRIP] = {0};
	for (int64_t i = block * o->y, last_strip = i + o->n - 1; i <= last_strip; i++)
		for (const Step *s = first; s < end; s++) {
			if (s->a.at) EACH (int u = 0; u < STRIP; u++) last[u] = AT(a, u);
			switch (__builtin_expect(s->does, TIMES)) {
				STEP(TIMES, x * AT(b, u))
				STEP(PLUS, x + AT(b, u))
				STEP(TIMES_PLUS, fma(x, AT(b, u), AT(c, u)))
				STEP(PLUS_PRODUCT, fma(AT(b, u), AT(c, u), x))
				STEP(NEGATED, -x)
				STEP(DOUBLED, x + x)
				STEP(SQUARED, x * x)
				STEP(MINUS, x - AT(b, u))
				STEP(TAKEN_FROM, AT(b, u) - x)
				STEP(OVER, x / AT(b, u))
				STEP(UNDER, AT(b, u) / x)
				STEP(TIMES_FROM, fma(-x, AT(b, u), AT(c, u)))
				STEP(MINUS_PRODUCT, fma(-AT(b, u), AT(c, u), x))
				STEP(ROOT, root(x))
			}
			if (s->out.at) {
				Unaligned *out = (Unaligned *)(s->out.at + i * s->out.strip);
				EACH (int u = 0; u < STRIP; u++) out[u] = last[u];
			}
		}
}

// An activation of a, and at c its slope.
#define ACTIVATION(name, body) \
	void name(const Op *restrict o) { \
		const V *a = o->a; \
		V *out = o->out, *slopes = (V *)o->c, one = ALL(1), half = ALL(0.5f); \
		for (int64_t i = 0; i < o->n * o->m; i++) { V x = a[i], y, slope; (void)half; body; out[i] = y; slopes[i] = slope; } \
	}
// Below −40 silu and its slope are 0, as if they were added to 1. Smaller numbers soon have products below 1e-38, which take a processor ten times as long.
// silu_tail keeps its relative accuracy down to −80, where 2ⁿ(p + rq) is about to overflow.
//
// SiLU is the activation of most networks, and has a shorter formula. With −x = (n + r)·log 2, exp(−x) is 2ⁿ(p + rq)/(p − rq) for two polynomials p and q in r²,
// so that the logistic function s = (p − rq)/((p − rq) + 2ⁿ(p + rq)) needs only one division. They are fitted to 2^r for |r| ≤ ½, with an error of 4e-10.
// Its chain of operations is too long for a processor to overlap many: so the loop has four stages, each of which works on other numbers.
#ifdef __AVX512F__
typedef V R; // the numbers of a stage
typedef I RI;
#else
typedef float R __attribute__((vector_size(32)));
typedef int32_t RI __attribute__((vector_size(32)));
#endif
typedef struct { R n, r, above, below, s; } Stages; // n + 1.5·2²³ has n in its last bits
INLINE R choose(RI where, R a, R b) { return (R)((where & (RI)a) | (~where & (RI)b)); }
INLINE void advance(Stages *at, R x, float limit) {
	const R zero = {0}, most = zero + limit, magic = zero + 0x1.8p23f, by = zero - 0x1.715476p+0f;
	at->s = at->above / at->below;
	R r = at->r, z = r * r, p = fma(zero + 0x1.155808p+4f, z, zero + 0x1.68dff8p+8f), q = z + 0x1.f44760p+6f;
	at->above = fma(-r, q, p);
	at->below = at->above + (R)((RI)fma(r, q, p) + ((RI)at->n << 23));
	x = choose(most < x, most, x);
	x = choose(-most > x, -most, x);
	at->n = fma(x, by, magic);
	at->r = fma(x, by, magic - at->n);
}
INLINE void silu_within(const Op *restrict o, float limit) {
	const R *a = o->a, zero = {0}, one = zero + 1;
	R *out = o->out, *slopes = (R *)o->c;
	int64_t last = o->n * o->m * (int64_t)(sizeof(V) / sizeof(R)) - 1;
	Stages at = {zero, zero, one, one, one};
	EACH (int i = 0; i < 3; i++) advance(&at, a[i < last ? i : last], limit);
	for (int64_t i = 0; i <= last; i++) {
		R x = a[i], s = choose(zero - limit > x, zero, at.s), y = x * s;
		advance(&at, a[i + 3 < last ? i + 3 : last], limit);
		out[i] = y;
		slopes[i] = fma(y, one - s, s);
	}
}
void silu(const Op *restrict o) { silu_within(o, 40); }
void silu_tail(const Op *restrict o) { silu_within(o, 80); }
ACTIVATION(tanh_slope, y = tanhv(x); slope = fma(-y, y, one))
ACTIVATION(sin_cos, turnv(x, &y, &slope))
ACTIVATION(softplus, V t = pick((x > ALL(40)) | (x < ALL(-87)), ALL(0), exp_normal(-absolute(x))); V s = one / (one + t); y = larger(x, ALL(0)) + log1pv(t); slope = pick(x > ALL(0), s, t * s))
ACTIVATION(gelu, V z = x * x; V u = tanhv(ALL(0x1.988454p-1f) * x * fma(ALL(0x1.6e4e26p-5f), z, one)); y = half * x * (one + u);
	slope = fma(half * x * ALL(0x1.988454p-1f) * fma(ALL(0x1.12ba9cp-3f), z, one), fma(-u, u, one), half * (one + u)))

// out [y][z features] = bias c + W·a, a [y][x features]: weights b in n panels [x][PANEL], as pack makes them, or with va as a matrix [z][x]. If there are
// factors d, the results are multiplied by them and added to e, with the strides of b and c. A tile is some outputs, from panel p on, of some vectors, from
// v on: as many sums as there are registers, since each waits for its last term. AVX-512 reads a number into all lanes half as fast as it multiplies, so
// that several vectors should share it. If va is GATHERED, d has the numbers of the features in a instead.
#define TERM(outputs, vectors) { \
		if (gathered) in = a + v + *feature++ * o->m; \
		EACH (int i = 0; i < (outputs) * (vectors); i++) \
			sum[i] = fma(ALL(w[packed ? i / (vectors) / PANEL * o->x * PANEL + i / (vectors) % PANEL : i / (vectors) * o->x]), in[i % (vectors)], sum[i]); \
		w += packed ? PANEL : 1, in += o->m; \
	}
#define TILE(outputs, vectors) { \
		V sum[(outputs) * (vectors)]; \
		const float *w = weights + p * o->x * PANEL, *next = w + o->x * PANEL; \
		const V *in = a + v; \
		const int32_t *feature = (const int32_t *)o->d + t * o->x; \
		EACH (int i = 0; i < (outputs) * (vectors); i++) sum[i] = ALL(bias[p * PANEL + i / (vectors)]); \
		int64_t k = 0; \
		if ((outputs) * (vectors) == PANEL) \
			for (; k + 4 <= o->x; k += 4) { \
				AHEAD(packed ? w + 512 : next + k * PANEL, 2, 0); \
				EACH (int u = 0; u < 4; u++) TERM(outputs, vectors) \
			} \
		for (; k < o->x; k++) TERM(outputs, vectors) \
		if (!gathered && o->d) { \
			const char *by = (const char *)o->d + (t * o->z + p * PANEL) * o->fb + v * o->vb, *to = (const char *)o->e + (t * o->z + p * PANEL) * o->fc + v * o->vc; \
			EACH (int64_t i = 0; i < (outputs) * (vectors); i++) \
				sum[i] = fma(sum[i], *(const V *)(by + i / (vectors) * o->fb + i % (vectors) * o->vb), *(const V *)(to + i / (vectors) * o->fc + i % (vectors) * o->vc)); \
		} \
		EACH (int i = 0; i < (outputs) * (vectors); i++) y[(p * PANEL + i / (vectors)) * o->m + v + i % (vectors)] = sum[i]; \
	}
#define TILES(outputs, vectors) for (; v + vectors <= used; v += vectors) TILE(outputs, vectors)
// All whole panels, for some vectors at once and several panels at a time.
#define PANELS(panels, vectors) \
	for (; v + vectors <= used; v += vectors) { \
		int64_t p = 0; \
		for (; p + panels <= whole; p += panels) TILE(panels * PANEL, vectors) \
		if (panels > 2) for (; p + 2 <= whole; p += 2) TILE(2 * PANEL, vectors) \
		if (panels > 1) for (; p < whole; p++) TILE(PANEL, vectors) \
	}
#ifdef __AVX512F__
#define WIDE(...) __VA_ARGS__
#else
#define WIDE(...)
#endif
INLINE void products(const Op *restrict o, int64_t block, int packed, int gathered) {
	int64_t used = o->fa > 0 && o->fa - block * o->m < o->m ? o->fa - block * o->m : o->m; // vectors with rows
	const V *a = o->a;
	const float *weights = o->b, *bias = o->c;
	V *y = o->out;
	int64_t last = o->z - (o->n - 1) * PANEL, whole = last > 4 ? o->n : o->n - 1; // outputs of the last panel, and panels that are all made
	for (int64_t t = 0; t < o->y; t++, a += gathered ? 0 : o->x * o->m, y += o->z * o->m) {
		int64_t v = 0, p = whole;
		WIDE(if (packed) { PANELS(1, 4) PANELS(2, 2) PANELS(4, 1) })
		for (int64_t from = v, p = 0; p < whole; p++) // weights come from far away, and are used for all vectors at once
			for (int64_t v = from; v < used; v++) TILE(PANEL, 1)
		if (p == o->n) continue;
		v = 0;
		if (last > 2) {
			WIDE(if (packed) { TILES(4, 4) TILES(4, 2) })
			TILES(4, 1)
		} else {
			WIDE(if (packed) TILES(2, 4))
			TILES(2, 2)
			TILES(2, 1)
		}
	}
}
void product(const Op *restrict o, int64_t block) {
	if (o->va == GATHERED) products(o, block, 1, 1);
	else if (o->va) products(o, block, 0, 0);
	else products(o, block, 1, 0);
}

INLINE void turn8(float *to, int64_t by, const float *from, int64_t step) {
	W r[8], s[8];
	EACH (int i = 0; i < 8; i++) r[i] = *(const W *)(from + i * step);
	EACH (int i = 0; i < 8; i += 2) {
		s[i] = __builtin_shufflevector(r[i], r[i + 1], 0, 8, 1, 9, 4, 12, 5, 13);
		s[i + 1] = __builtin_shufflevector(r[i], r[i + 1], 2, 10, 3, 11, 6, 14, 7, 15);
	}
	EACH (int i = 0; i < 8; i += 4)
		EACH (int j = 0; j < 2; j++) {
			r[i + 2 * j] = __builtin_shufflevector(s[i + j], s[i + j + 2], 0, 1, 8, 9, 4, 5, 12, 13);
			r[i + 2 * j + 1] = __builtin_shufflevector(s[i + j], s[i + j + 2], 2, 3, 10, 11, 6, 7, 14, 15);
		}
	EACH (int i = 0; i < 4; i++) {
		*(W *)(to + i * by) = __builtin_shufflevector(r[i], r[i + 4], 0, 1, 2, 3, 8, 9, 10, 11);
		*(W *)(to + (i + 4) * by) = __builtin_shufflevector(r[i], r[i + 4], 4, 5, 6, 7, 12, 13, 14, 15);
	}
}

typedef struct { float of[PANEL]; } Outputs;

// Panels of weights a for n outputs and x inputs; y and z are the strides from output to output and from input to input, in numbers.
void pack(const Op *restrict o) {
	const float *w = o->a;
	float *to = o->out;
	int64_t p = 0;
	if (o->z == 1 && o->x >= 8)
		for (; p + 8 <= o->n; p += PANEL, to += o->x * PANEL)
			for (int64_t next = 0; next < o->x; next += 8) { // eight outputs are turned, of which the last two are written over, also in the next panel
				int64_t k = next + 8 <= o->x ? next : o->x - 8;
				W eight[8];
				AHEAD(w + (p + 8) * o->y + k * PANEL, 3, 0);
				AHEAD(to + (o->x + k) * PANEL, 3, 1);
				turn8((float *)eight, 8, w + p * o->y + k, o->y);
				EACH (int i = 0; i < 8; i++) *(W *)(to + (k + i) * PANEL) = eight[i];
			}
	if (o->y == 1) {
		p = o->n / PANEL * PANEL;
		for (int64_t from = 0; from < o->x; from += 8) // few rows at a time: those of a wide matrix compete for the same sets of the cache
			for (int64_t q = 0; q < p; q += PANEL) {
				AHEAD(w + (from + 8) * o->z + q * 8, 3, 0);
				float *panel = (float *)o->out + q * o->x;
				int64_t k = from;
				AHEAD(panel + (from + 8) * PANEL, 3, 1);
				if (from + 8 <= o->x) // two numbers too many, which the next input writes over
					EACH (int i = 0; i < 7; i++, k++) *(W *)(panel + k * PANEL) = *(const W *)(w + q + k * o->z);
				for (; k < from + 8 && k < o->x; k++) *(Outputs *)(panel + k * PANEL) = *(const Outputs *)(w + q + k * o->z);
			}
		to = (float *)o->out + p * o->x;
	}
	for (; p < o->n; p += PANEL)
		for (int64_t k = 0; k < o->x; k++)
			for (int64_t i = p; i < p + PANEL; i++) *to++ = i < o->n ? w[i * o->y + k * o->z] : 0;
}

// out [y][x] = a [x][y] turned, from a's rows z numbers apart to rows n numbers apart.
INLINE void turned(float *to, int64_t by, const float *from, int64_t step, int64_t rows, int64_t columns) {
	int64_t r = 0;
	for (; r + 8 <= rows; r += 8) {
		int64_t c = 0;
		for (; c + 8 <= columns; c += 8) {
			AHEAD(from + (r + 8) * step + c * 8, 4, 0);
			turn8(to + c * by + r, by, from + r * step + c, step);
		}
		for (; c < columns; c++)
			for (int64_t i = r; i < r + 8; i++) to[c * by + i] = from[i * step + c];
	}
	for (; r < rows; r++)
		for (int64_t c = 0; c < columns; c++) to[c * by + r] = from[r * step + c];
}
// The same in the order of the result, for one that is not in the caches.
INLINE void turned_out(float *to, int64_t by, const float *from, int64_t step, int64_t rows, int64_t columns) {
	int64_t c = 0;
	for (; c + 8 <= columns; c += 8) {
		int64_t r = 0;
		for (; r + 8 <= rows; r += 8) {
			AHEAD(to + (c + 8) * by + r * 8, 4, 1);
			turn8(to + c * by + r, by, from + r * step + c, step);
		}
		for (; r < rows; r++)
			for (int64_t i = c; i < c + 8; i++) to[i * by + r] = from[r * step + i];
	}
	for (; c < columns; c++)
		for (int64_t r = 0; r < rows; r++) to[c * by + r] = from[r * step + c];
}
// out [m·16][y] = a [n][m·16] turned. If y < n, out has such an array for every y features.
void turn(const Op *restrict o) {
	int64_t rows = o->m * LANES;
	for (int64_t f = 0; f < o->n; f += o->y) turned((float *)o->out + f * rows, o->y, (const float *)o->a + f * rows, rows, o->n - f < o->y ? o->n - f : o->y, rows);
}

// next is what the following block will copy from or to.
INLINE void copied(float *to, const float *from, int64_t n, const float *next) {
	int64_t i = 0;
	for (; i + LANES <= n; i += LANES) {
		AHEAD(next + i, 1, 0);
		EACH (int k = 0; k < LANES; k += 8) *(W *)(to + i + k) = *(const W *)(from + i + k);
	}
	for (; i < n; i++) to[i] = from[i];
}

// Rows of an array outside: [y][x][n], of which block takes the rows from block·m·16 on; those beyond the last repeat it. A row has y·n features.
void load(const Op *restrict o, int64_t block) {
	int64_t rows = o->m * LANES, first = block * rows, here = o->x - first < rows ? o->x - first : rows;
	float *y = o->out;
	for (int64_t p = 0; p < o->y; p++, y += o->n * rows) {
		const float *a = (const float *)o->a + (p * o->x + first) * o->n;
		if (o->n == 1) copied(y, a, here, a + rows);
		else turned(y, rows, a, o->n, here, o->n);
		if (here < rows)
			for (int64_t f = 0; f < o->n; f++)
				for (int64_t r = here; r < rows; r++) y[f * rows + r] = y[f * rows + here - 1];
	}
}
void store(const Op *restrict o, int64_t block) {
	int64_t rows = o->m * LANES, first = block * rows, here = o->x - first < rows ? o->x - first : rows;
	const float *a = o->a;
	for (int64_t p = 0; p < o->y; p++, a += o->n * rows) {
		float *y = (float *)o->out + (p * o->x + first) * o->n;
		if (o->n == 1) copied(y, a, here, y + rows);
		else turned_out(y, o->n, a, rows, o->n, here);
	}
}

// out [n][16] = a [n], each number in all lanes.
void spread(const Op *restrict o) {
	const float *a = o->a;
	V *y = o->out;
	for (int64_t i = 0; i < o->n; i++) y[i] = ALL(a[i]);
}

// out [n][m] takes feature c[i] of a, or b where that is negative.
void move(const Op *restrict o) {
	const V *a = o->a, *b = o->b;
	const int32_t *at = o->c;
	V *y = o->out;
	for (int64_t i = 0; i < o->n; i++)
		for (int64_t v = 0; v < o->m; v++) *y++ = at[i] < 0 ? *b : a[at[i] * o->m + v];
}

// out [n][y] from a [n][x][y]: over x features in order.
#define REDUCE(name, value) \
	void name(const Op *restrict o) { \
		const V *a = o->a; \
		V *out = o->out; \
		int64_t inner = o->y * o->m; \
		for (int64_t i = 0; i < o->n; i++, a += o->x * inner) \
			for (int64_t j = 0; j < inner; j++) { \
				V y = a[j]; \
				for (int64_t k = 1; k < o->x; k++) { V x = a[k * inner + j]; y = value; } \
				*out++ = y; \
			} \
	}
REDUCE(sum, y + x)
REDUCE(multiply, y * x)
REDUCE(most, larger(y, x))
REDUCE(least, smaller(y, x))

// out [n][16] += a [n][m]: rows of a block, sixteen sums by the row's number. x is the number of all rows; the sums begin with block z.
void total(const Op *restrict o, int64_t block) {
	const V *a = o->a;
	V *y = o->out;
	int64_t left = o->x - block * o->m * LANES, whole = left / LANES < o->m ? left / LANES : o->m; // rows, and vectors that are full
	I lane = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15}, there = lane < (int32_t)(left - whole * LANES);
	for (int64_t f = 0; f < o->n; f++, a += o->m) {
		V s = block == o->z ? ALL(0) : y[f];
		for (int64_t v = 0; v < whole; v++) s += a[v];
		if (whole < o->m && whole * LANES < left) s += pick(there, a[whole], ALL(0));
		y[f] = s;
	}
}
// out [n] = the sixteen sums of a [n][16], in a tree.
void gather(const Op *restrict o) {
	const float *a = o->a;
	float *y = o->out;
	for (int64_t i = 0; i < o->n; i++, a += LANES) {
		float s[8];
		EACH (int k = 0; k < 8; k++) s[k] = a[k] + a[k + 8];
		y[i] = ((s[0] + s[4]) + (s[2] + s[6])) + ((s[1] + s[5]) + (s[3] + s[7]));
	}
}

// out [n][y·16] += Σ over the rows of a block, in order, of a[i][row]·b[row][j]: a [n][m], b [y][m·16][16] as turn makes it. x is the number of all rows;
// the sums begin with block z, and in block fa they are added to d instead, if there is one. Rows of out and features of a are computed six at a time: there is
// room after the last.
#define ACROSS(vectors) \
	for (; j + vectors <= to; j += vectors) { \
		V *y = (V *)o->out + i * width + j, *all = ends ? (V *)o->d + i * width + j : y, s[PANEL * vectors]; \
		const V *b = (const V *)o->b + j * rows; \
		const float *a = (const float *)o->a + i * rows; \
		EACH (int k = 0; k < PANEL * vectors; k++) __builtin_prefetch(y + (PANEL + k / vectors) * width + k % vectors, 1); \
		if (ends) EACH (int k = 0; k < PANEL * vectors; k++) __builtin_prefetch(all + k / vectors * width + k % vectors, 1); \
		EACH (int k = 0; k < PANEL * vectors; k++) s[k] = block == o->z ? ALL(0) : y[k / vectors * width + k % vectors]; \
		TERMS (int64_t r = 0; r < left; r++, b++, a++) \
			EACH (int k = 0; k < PANEL * vectors; k++) s[k] = fma(ALL(a[k / vectors * rows]), b[k % vectors * rows], s[k]); \
		if (ends) EACH (int k = 0; k < PANEL * vectors; k++) s[k] += all[k / vectors * width + k % vectors]; \
		EACH (int k = 0; k < PANEL * vectors; k++) all[k / vectors * width + k % vectors] = s[k]; \
	}
void across(const Op *restrict o, int64_t block) {
	int64_t rows = o->m * LANES, left = o->x - block * rows, width = o->y, ends = o->d && block == o->fa;
	if (left > rows) left = rows;
	for (int64_t from = 0; from < width; from += 8) { // so much of b stays in the first-level cache
		int64_t to = from + 8 < width ? from + 8 : width;
		for (int64_t i = 0; i < o->n; i += PANEL) {
			int64_t j = from;
			WIDE(ACROSS(4) ACROSS(2))
			ACROSS(1)
		}
	}
}

// out [n][z] = Σ over x of a·b, each row with its own: a from n to n and from x to x by fa, va, b from z to z and from x to x by fb, vb, in bytes.
// A single sum would wait for each of its terms, so there are tiles of them.
#define PAIRS(rows, columns) \
	for (int64_t v = 0; v < o->m; v++) { \
		const char *a = (const char *)((const V *)o->a + v) + i * o->fa, *b = (const char *)((const V *)o->b + v) + j * o->fb; \
		V s[(rows) * (columns)]; \
		EACH (int p = 0; p < (rows) * (columns); p++) s[p] = ALL(0); \
		for (int64_t k = 0; k < o->x; k++, a += o->va, b += o->vb) \
			EACH (int p = 0; p < (rows) * (columns); p++) s[p] = fma(*(const V *)(a + p % (rows) * o->fa), *(const V *)(b + p / (rows) * o->fb), s[p]); \
		EACH (int p = 0; p < (rows) * (columns); p++) ((V *)o->out)[((i + p % (rows)) * o->z + j + p / (rows)) * o->m + v] = s[p]; \
	}
#define ROWS_OF_PAIRS(rows) \
	for (int64_t j; i + rows <= o->n; i += rows) { \
		for (j = 0; j + 2 <= o->z; j += 2) PAIRS(rows, 2) \
		if (j < o->z) PAIRS(rows, 1) \
	}
void pairs(const Op *restrict o) {
	int64_t i = 0;
	ROWS_OF_PAIRS(2)
	ROWS_OF_PAIRS(1)
}

// Convolutions with 3×3 taps over images [fa rows][va pixels][x channels][m], zero beyond the edges. An op makes the vb rows of pixels from fb on.
// out [pixel][z] = bias c + W·(the pixel and its neighbours): weights b in n panels [9·x][PANEL], taps row by row, the channel fastest.
#define NEIGHBOURS(outputs, pixels) \
	for (int64_t v = 0; v < m; v++) { \
		V sum[(outputs) * (pixels)]; \
		EACH (int i = 0; i < (outputs) * (pixels); i++) sum[i] = ALL(((const float *)o->c)[p * PANEL + i / (pixels)]); \
		for (int64_t tap = row == 0; tap < 3 && row + tap - 1 < o->fa; tap++) { \
			const float *w = (const float *)o->b + ((p * 3 + tap) * 3 * x + first) * PANEL; \
			const V *in = (const V *)o->a + (((row + tap - 1) * width + at - 1) * x + first) * m + v; \
			TERMS (int64_t k = first; k < end; k++, w += PANEL, in += m) \
				EACH (int i = 0; i < (outputs) * (pixels); i++) sum[i] = fma(ALL(w[i / (pixels)]), in[i % (pixels) * x * m], sum[i]); \
		} \
		EACH (int i = 0; i < (outputs) * (pixels); i++) /* what a panel has too many of is written over by the next pixel, if that comes later */ \
			if (pixels == 1 || p * PANEL + i / (pixels) < o->z) y[(i % (pixels) * o->z + i / (pixels)) * m + v] = sum[i]; \
	}
#define PIXELS(pixels) { \
		if (p < o->n - 1 || last > 4) NEIGHBOURS(PANEL, pixels) \
		else if (last > 2) NEIGHBOURS(4, pixels) \
		else NEIGHBOURS(2, pixels) \
	}
void convolve(const Op *restrict o) {
	int64_t width = o->va, x = o->x, m = o->m, last = o->z - (o->n - 1) * PANEL;
	for (int64_t row = o->fb; row < o->fb + o->vb; row++)
		for (int64_t at = 0, next; at < width; at = next) {
			next = at + 1;
			WIDE(if (at > 0 && at + 4 < width) next = at + 4;) // pixels within the row, which share their weights
			int64_t first = at == 0 ? x : 0, end = at == width - 1 ? 2 * x : 3 * x; // of the three taps of a row, which lie next to each other
			V *y = (V *)o->out + (row * width + at) * o->z * m;
			for (int64_t p = 0; p < o->n; p++, y += PANEL * m)
				if (next == at + 1) PIXELS(1)
				WIDE(else PIXELS(4))
		}
}
// out [n][y·16] += Σ over pixels, and over the rows of a block, of a·b, for tap fc and n ≤ PANEL of the z channels of a; b [pixel][m·16][y·16] as turn
// makes it. x is the number of all rows. From 9 on, fc is a row of three taps, whose sums lie z·y vectors apart.
#define ACROSS_PIXELS(vectors) \
	for (; j + vectors <= o->y; j += vectors) { \
		V *y = out + j, s[PANEL * vectors]; \
		EACH (int k = 0; k < PANEL * vectors; k++) s[k] = k / vectors < o->n ? y[k / vectors * o->y + k % vectors] : ALL(0); \
		for (int64_t row = from; row < to; row++) \
			for (int64_t at = first; at < end; at++) { \
				const V *b = (const V *)o->b + (row * width + at) * rows * o->y + j; \
				const float *a = (const float *)o->a + ((row + dy) * width + at + dx) * o->z * rows; \
				TERMS (int64_t r = 0; r < left; r++, b += o->y, a++) \
					EACH (int k = 0; k < PANEL * vectors; k++) s[k] = fma(ALL(a[k / vectors * rows]), b[k % vectors], s[k]); \
			} \
		EACH (int k = 0; k < PANEL * vectors; k++) if (k / vectors < o->n) y[k / vectors * o->y + k % vectors] = s[k]; \
	}
// A pixel of a for all three taps at once, so that they share the numbers that are read into all lanes.
#define TAP(t) \
	if (at + 1 - t >= 0 && at + 1 - t < width) \
		for (int64_t r = 0; r < left; r++) \
			EACH (int k = 0; k < PANEL; k++) s[3 * k + t] = fma(ALL(a[k * rows + r]), b[(1 - t) * rows + r], s[3 * k + t]);
void convolve_across(const Op *restrict o, int64_t block) {
	int64_t rows = o->m * LANES, left = o->x - block * rows, width = o->va, dy = o->fc < 9 ? o->fc / 3 - 1 : o->fc - 10;
	if (left > rows) left = rows;
	int64_t from = o->fb + dy < 0 ? -dy : o->fb, to = o->fb + o->vb + dy > o->fa ? o->fa - dy : o->fb + o->vb;
	V *out = o->out;
	WIDE(if (o->fc >= 9 && o->y == 1) {
		V s[3 * PANEL];
		EACH (int k = 0; k < 3 * PANEL; k++) s[k] = k / 3 < o->n ? out[k % 3 * o->z + k / 3] : ALL(0);
		for (int64_t row = from; row < to; row++)
			for (int64_t at = 0; at < width; at++) {
				const V *b = (const V *)o->b + (row * width + at) * rows;
				const float *a = (const float *)o->a + ((row + dy) * width + at) * o->z * rows;
				if (at > 0 && at < width - 1)
					for (int64_t r = 0; r < left; r++)
						EACH (int k = 0; k < 3 * PANEL; k++) s[k] = fma(ALL(a[k / 3 * rows + r]), b[(1 - k % 3) * rows + r], s[k]);
				else {
					TAP(0) TAP(1) TAP(2)
				}
			}
		EACH (int k = 0; k < 3 * PANEL; k++) if (k / 3 < o->n) out[k % 3 * o->z + k / 3] = s[k];
		return;
	})
	for (int64_t dx = o->fc < 9 ? o->fc % 3 - 1 : -1, last = o->fc < 9 ? dx : 1; dx <= last; dx++, out += o->z * o->y) {
		int64_t first = dx < 0, end = dx > 0 ? width - 1 : width, j = 0;
		WIDE(ACROSS_PIXELS(4) ACROSS_PIXELS(2))
		ACROSS_PIXELS(1)
	}
}

// out [n][16] is uniform between the numbers whose bits are x and y: 32 bits each of PCG-DXSM, from the state a on; the last state is put at d.
// Numbers that are not negative have the order of their bits.
void uniforms(const Op *restrict o) {
	typedef unsigned __int128 State;
	typedef uint32_t Bits __attribute__((vector_size(64)));
	const State by = (State)2549297995355413924u << 64 | 4865540595714422341u, plus = (State)6364136223846793005u << 64 | 1442695040888963407u;
	const uint64_t *seed = o->a;
	uint64_t *last = o->d, *drawn = o->out;
	State s = (State)seed[0] << 64 | seed[1];
	for (int64_t i = 0; i < o->n * LANES / 2; i += 2)
		EACH (int k = 0; k < 2; k++) {
			s = s * by + plus;
			uint64_t high = s >> 64;
			high = (high ^ high >> 32) * 0xda942042e4dd58b5;
			drawn[i + k] = (high ^ high >> 48) * ((uint64_t)s | 1);
		}
	last[0] = s >> 64, last[1] = s;
	I least = (I){0} + (int32_t)o->x, most = (I){0} + (int32_t)o->y, *y = o->out;
	for (int64_t i = 0; i < o->n; i++) {
		Bits bits;
		__builtin_memcpy(&bits, y + i, sizeof bits);
		y[i] = __builtin_elementwise_max(__builtin_elementwise_min((I)(__builtin_convertvector(bits, V) * ALL(0x1p-32f)), most), least);
	}
}

// Philox4x32-10 (Salmon et al., SC 2011) for 8 lanes, as package rng has it: r [4] from the counter (c0, c1, c2, c3) and the key (k0, k1). A word lies
// in 64 bits, of which only the lower half counts.
typedef uint64_t U __attribute__((vector_size(64)));
typedef int32_t H __attribute__((vector_size(32)));
INLINE void philox(U c0, U c1, U c2, U c3, uint32_t k0, uint32_t k1, H r[4]) {
	const U low = (U){0} + 0xffffffff;
	EACH (int i = 0; i < 10; i++, k0 += 0x9E3779B9, k1 += 0xBB67AE85) {
		U a = (c0 & low) * 0xD2511F53, b = (c2 & low) * 0xCD9E8D57;
		c0 = (b >> 32) ^ c1 ^ k0, c1 = b;
		c2 = (a >> 32) ^ c3 ^ k1, c3 = a;
	}
	r[0] = __builtin_convertvector(c0, H), r[1] = __builtin_convertvector(c1, H);
	r[2] = __builtin_convertvector(c2, H), r[3] = __builtin_convertvector(c3, H);
}

// lanes.Link and lanes.Chains in Go.
typedef struct { float weight; int32_t at; } Link;
typedef struct {
	V beta, rest;
	int32_t row[LANES];
	H random[4][2];
	uint32_t scan, purpose, key[2];
} Chains;

// The uniforms of one site, in (0, 1): four sites share a call of Philox.
INLINE V drawn(Chains *c, int64_t draw, int64_t first) {
	if ((draw & 3) == 0 || first)
		for (int h = 0; h < 2; h++) {
			const U zero = {0};
			H r[4];
			philox(zero + c->scan, __builtin_convertvector(*(const H *)(c->row + 8 * h), U), zero + (uint32_t)(draw >> 2), zero + c->purpose, c->key[0], c->key[1], r);
			EACH (int i = 0; i < 4; i++) c->random[i][h] = r[i];
		}
	I bits = *(const I *)c->random[draw & 3];
	return fma(__builtin_convertvector((bits >> 1) & 0x7fffffff, V), ALL(0x1p-31f), ALL(0x1p-32f));
}

// Sites n to m of out [numbers][16] are drawn in turn, each given the others. A site's own numbers are in no link of theirs, so that they have
// room for what is computed on the way.
void sweep(const Op *restrict o) {
	V *x = o->out;
	const Link *links = o->a;
	const int32_t *number = o->b, *link = number + o->x + 1;
	Chains *c = (Chains *)o->c;
	const I one = (I)ALL(1);
	for (int64_t site = o->n, draw = o->y; site < o->m; site++, draw++) {
		V u = drawn(c, draw, site == o->n), most = ALL(-0x1p127f), total = ALL(0), sum = ALL(0);
		int32_t from = number[site], to = number[site + 1];
		for (int32_t k = from; k < to; k++) {
			const Link *l = links + link[k], *end = links + link[k + 1];
			V field = ALL(l[0].weight), log = ALL(l[1].weight);
			for (l += 2; l < end; l++) field = fma(ALL(l->weight), x[l->at], field);
			x[k] = fma(c->beta, field, c->rest * log);
			most = larger(most, x[k]);
		}
		if (o->z) { // a bit, whose 0 has no number: its less probable value, as often as it is due
			I likely = x[from] > ALL(0), other = u * (ALL(1) + exp_normal(absolute(x[from]))) < ALL(1);
			x[from] = (V)(one & (likely ^ other));
			continue;
		}
		for (int32_t k = from; k < to; k++) total += x[k] = exp_normal(x[k] - most);
		// The most probable value has what the others leave. So rare ones are as rare as they should be, whatever the rounding of the sum.
		I found = {0}, done = {0};
		u *= total;
		for (int32_t k = from; k < to; k++) {
			I top = (x[k] == ALL(1)) & ~found;
			found |= top;
			sum += pick(top, ALL(0), x[k]);
			I here = ~top & ~done & (u < sum);
			done |= here;
			x[k] = pick(top, ALL(2), (V)(one & here));
		}
		for (int32_t k = from; k < to; k++) {
			I last = (x[k] == ALL(2)) | (k + 1 == to ? ~found : (I){0}); // nothing is found where a number is none
			x[k] = pick(last, (V)(one & ~done), x[k]);
		}
	}
}

// The kernels of Potts models; lanes.go describes their operands. A row of a table has the values of one site, in whole vectors of 8 lanes.

// Couplings a [x][n·x], whose rows are z numbers apart, go into the blocks [x][y] of a table: turned into out, one after another, and as they are into d,
// m numbers apart.
void tabulate(const Op *restrict o) {
	int64_t values = o->x, width = o->y, stride = o->z, columns = o->n * values;
	const float *from = o->a;
	float *own = o->out, *other = o->d;
	if (values < 8) {
		for (int64_t j = 0; j < o->n; j++)
			for (int64_t a = 0; a < values; a++)
				_Pragma("clang loop vectorize(disable)") for (int64_t b = 0; b < values; b++)
					own[(j * values + b) * width + a] = other[j * o->m + a * width + b] = from[a * stride + j * values + b];
		return;
	}
	for (int64_t c = 0; c < columns; c += 8) // the last eight of each direction overlap those before
		for (int64_t r = 0; r < values; r += 8) {
			int64_t column = c + 8 <= columns ? c : columns - 8, row = r + 8 <= values ? r : values - 8;
			turn8(own + column * width + row, width, from + row * stride + column, stride);
		}
	for (int64_t j = 0; j < o->n; j++)
		for (int64_t a = 0; a < values; a++) {
			float *to = other + j * o->m + a * width;
			const float *row = from + a * stride + j * values;
			AHEAD(to + o->m, 2, 1);
			for (int64_t b = 0; b + 8 < values; b += 8) *(W *)(to + b) = *(const W *)(row + b);
			*(W *)(to + values - 8) = *(const W *)(row + values - 8);
		}
}

// As many sums as there are registers: some vectors of the rows, from v on, for some chains.
#define LOOK_UP(chains, vectors) \
	for (; v + vectors <= width; v += vectors) \
		for (int64_t c = 0; c < o->n * 8; c += chains) { \
			W sum[chains * vectors], *out = (W *)o->out + c * width + v; \
			const uint16_t *state = (const uint16_t *)o->b + ((c >> 4) * sites + from) * LANES + (c & 15); \
			const char *block = (const char *)((const W *)o->a + v) + from * bytes; \
			if (from == 0) EACH (int k = 0; k < chains * vectors; k++) sum[k] = ((const W *)o->c)[v + k % vectors]; \
			else EACH (int k = 0; k < chains * vectors; k++) sum[k] = out[k / vectors * width + k % vectors]; \
			for (int64_t j = from; j < to; j++, state += LANES, block += bytes, ahead += pace) { \
				AHEAD(ahead, 2, 0); \
				EACH (int k = 0; k < chains * vectors; k++) sum[k] += ((const W *)(block + 8 * (int64_t)state[k / vectors]))[k % vectors]; \
			} \
			EACH (int k = 0; k < chains * vectors; k++) out[k / vectors * width + k % vectors] = sum[k]; \
		}

// All chains add the rows of m sites before any goes on to the next ones, so that these rows come from the first-level cache.
void look_up(const Op *restrict o) {
	int64_t sites = o->z, width = o->y / 8, bytes = o->x * o->y * 4, pace = bytes / (o->n * 2);
	for (int64_t from = 0; from < sites; from += o->m) {
		int64_t to = from + o->m < sites ? from + o->m : sites, v = 0;
		const char *ahead = (const char *)o->a + to * bytes;
		LOOK_UP(4, 3)
		LOOK_UP(8, 1)
	}
}

void categorical(const Op *restrict o) {
	typedef uint16_t States __attribute__((vector_size(32), aligned(2)));
	const float *logs = o->b;
	V *x = o->d;
	for (int64_t g = 0; g < o->n; g++) {
		Chains *c = (Chains *)o->c + g;
		const float *fields = (const float *)o->a + g * LANES * o->y;
		for (int64_t k = 0; k < o->y; k += 8)
			for (int h = 0; h < LANES; h += 8) turn8((float *)(x + k) + h, LANES, fields + h * o->y + k, o->y);
		V u = drawn(c, o->m, 0), beta = c->beta, rest = c->rest, most = ALL(-0x1p127f), total = ALL(0);
		for (int64_t k = 0; k < o->x; k++) {
			V logit = x[k] = fma(beta, x[k], rest * ALL(logs[k]));
			most = pick(logit > most, logit, most);
		}
		for (int64_t k = 0; k < o->x; k++) x[k] = total += exp_normal(x[k] - most);
		I value = {0};
		u *= total;
		for (int64_t k = 0; k < o->x - 1; k++) value -= x[k] < u;
		((States *)o->out)[g * o->z] = __builtin_convertvector(value * (int32_t)(o->y / 2), States);
	}
}

// The next eight numbers of an array that has n left, with zeros after its end.
INLINE W some(const float *from, int64_t n) {
	if (n >= 8) return *(const W *)from;
	W x = {0};
	EACH (int i = 0; i < 7; i++) if (i < n) x[i] = from[i];
	return x;
}

INLINE void put(float *to, int64_t n, W x) {
	if (n >= 8) *(W *)to = x;
	else EACH (int i = 0; i < 7; i++) if (i < n) to[i] = x[i];
}

INLINE W either(H where, W a, W b) { return (W)((where & (H)a) | (~where & (H)b)); }

INLINE W clipped(W x, float limit) {
	W most = (W){0} + limit;
	x = either(x > most, most, x);
	return either(x < -most, -most, x);
}

// lanes.PairRow and lanes.Optimizer in Go.
typedef struct {
	W model, data, squares, clipped, centred;
	const float *means, *excesses;
	float mean, excess, l1, l2, limit;
} PairRow;
typedef struct { float limit, scale, decay, decoupled, rate, keep1, take1, keep2, take2, bias1, bias2, epsilon, keep, take; } Optimizer;

INLINE void pair_gradient_at(const Op *restrict o, PairRow *r, int64_t i, int64_t n) {
	const W zero = {0};
	float *out = (float *)o->out + i;
	W model = some(out, n), data = some((const float *)o->a + i, n), w = some((const float *)o->b + i, n);
	W g = (model - data) + (r->l2 * w + either(w > zero, zero + r->l1, either(w < zero, zero - r->l1, zero)));
	r->model += model * w;
	r->data += data * w;
	if (o->d) {
		W means = some(r->means + i, n);
		g -= r->mean * some(r->excesses + i, n) + r->excess * means;
		r->centred += g * means;
		put((float *)o->d + i, n, some((float *)o->d + i, n) + g * r->mean);
	}
	W within = clipped(g, r->limit);
	r->squares += g * g;
	r->clipped += within * within;
	put(out, n, g);
}

void pair_gradient(const Op *restrict o) {
	PairRow *row = (PairRow *)o->c, r;
	r.model = r.data = r.squares = r.clipped = r.centred = (W){0};
	r.means = row->means, r.excesses = row->excesses, r.mean = row->mean, r.excess = row->excess, r.l1 = row->l1, r.l2 = row->l2, r.limit = row->limit;
	int64_t i = 0;
	for (; i + 8 <= o->n; i += 8) pair_gradient_at(o, &r, i, 8);
	if (i < o->n) pair_gradient_at(o, &r, i, (o->n - i) & 7);
	row->model = r.model, row->data = r.data, row->squares = r.squares, row->clipped = r.clipped, row->centred = r.centred;
}

INLINE void descend_at(const Op *restrict o, const Optimizer *restrict p, int64_t i, int64_t n) {
	W w = some((float *)o->out + i, n), step = clipped(some((const float *)o->a + i, n), p->limit) * p->scale + p->decay * w, g = step;
	if (o->d) put((float *)o->d + i, n, step = p->keep1 * some((float *)o->d + i, n) + p->take1 * g);
	if (o->e) {
		W second = p->keep2 * some((float *)o->e + i, n) + p->take2 * (g * g);
		put((float *)o->e + i, n, second);
		step = step * p->bias1 / (__builtin_elementwise_sqrt(second * p->bias2) + p->epsilon);
	}
	w -= p->rate * (step + p->decoupled * w);
	put((float *)o->out + i, n, w);
	if (o->b) put((float *)o->b + i, n, p->keep * some((const float *)o->b + i, n) + p->take * w);
}

void descend(const Op *restrict o) {
	int64_t i = 0;
	for (; i + 8 <= o->n; i += 8) descend_at(o, o->c, i, 8);
	if (i < o->n) descend_at(o, o->c, i, (o->n - i) & 7);
}
