//go:build cgo && linux

#include "convolutions.h"

#include <sched.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

enum { LANES = 16, PANEL = 6, VECTOR = LANES * sizeof(float) };

// operation is lanes.Op.
typedef struct {
  void* code;
  void* out;
  const void *a, *b, *c;
  int64_t n, m;
  int32_t fa, va, fb, vb, fc, vc;
  int64_t x, y, z;
  void *d, *e;
} operation;

static lanes_kernels kernels;

void set_kernels(lanes_kernels k) { kernels = k; }

static void run(void* kernel, operation o) { ((void (*)(const operation*, int64_t))kernel)(&o, 0); }

// shapes are those of a convolution, with the memory that its parts share.
typedef struct {
  int64_t blocks, height, width, channels, outputs, taps;
  const float *x, *v;
  float *y, *weights, *sums, *last;
  int64_t pieces;       // of the rows of pixels: in each block, or in all
  atomic_int starving;  // a part had no memory
} shapes;

// A job is divided into parts, which the threads of XLA's pool take in turn.
typedef struct {
  void (*part)(shapes* s, int64_t i);
  shapes* s;  // until all parts are done
  int64_t parts;
  atomic_llong next, done;
  atomic_int users;
} job;

static void leave(job* j, int users) {
  if (atomic_fetch_sub(&j->users, users) == users) free(j);
}

static void help(void* data) {
  job* j = data;
  for (int64_t i; (i = atomic_fetch_add(&j->next, 1)) < j->parts; atomic_fetch_add(&j->done, 1)) j->part(j->s, i);
  leave(j, 1);
}

static int64_t threads(XLA_FFI_CallFrame* call) {
  int64_t n = 1;
  XLA_FFI_ThreadPool_NumThreads_Args args = {sizeof args, NULL, call->context, &n};
  XLA_FFI_Error* err = call->api->count_threads(&args);
  if (err) {
    XLA_FFI_Error_Destroy_Args end = {sizeof end, NULL, err};
    call->api->destroy_error(&end);
    return 1;
  }
  return n;
}

// share runs all parts, here and on other threads of the pool. Those may be busy, and then come too late to find a part.
static void share(XLA_FFI_CallFrame* call, int64_t parts, void (*part)(shapes* s, int64_t i), shapes* s) {
  int64_t others = threads(call) - 1;
  if (others > parts - 1) others = parts - 1;
  job* j = others > 0 ? malloc(sizeof *j) : NULL;
  if (!j) {
    for (int64_t i = 0; i < parts; i++) part(s, i);
    return;
  }
  *j = (job){.part = part, .s = s, .parts = parts, .users = others + 2};  // here, it is used by this function and by help
  for (int64_t i = 0; i < others; i++) {
    XLA_FFI_ThreadPool_Schedule_Args args = {sizeof args, NULL, call->context, help, j};
    XLA_FFI_Error* err = call->api->schedule(&args);
    if (err) {
      XLA_FFI_Error_Destroy_Args end = {sizeof end, NULL, err};
      call->api->destroy_error(&end);
      leave(j, 1);
    }
  }
  help(j);
  for (int tries = 0; atomic_load(&j->done) < parts; tries++)
    if (tries > 10000) sched_yield();  // a thread with a part may have lost its processor
  leave(j, 1);
}

static float* scratch(int64_t vectors) { return aligned_alloc(VECTOR, (vectors + 1) * VECTOR); }

static XLA_FFI_Error* starved(XLA_FFI_CallFrame* call) {
  XLA_FFI_Error_Create_Args args = {sizeof args, NULL, "no memory for a convolution", 8};  // "resource exhausted"
  return call->api->create_error(&args);
}

// asked answers the question for the version of the interface, and says whether there was one.
static int asked(XLA_FFI_CallFrame* call) {
  XLA_FFI_Metadata_Extension* question = call->extension;
  if (!question || question->type != 1) return 0;
  question->metadata->version.major = 0;
  question->metadata->version.minor = 1;
  return 1;
}

static int64_t ceiling(int64_t a, int64_t b) { return (a + b - 1) / b; }

static void convolve_rows(shapes* s, int64_t part) {
  int64_t block = part / s->pieces, piece = part % s->pieces, pixels = s->height * s->width;
  int64_t first = piece * s->height / s->pieces, rows = (piece + 1) * s->height / s->pieces - first;
  const float* x = s->x + block * pixels * s->channels * LANES;
  float* y = s->y + block * pixels * s->outputs * LANES;
  // Outputs are made in pairs, so that an odd one has a neighbour, which must not be written where another thread writes.
  int64_t before = first * s->width * s->outputs, n = rows * s->width * s->outputs;
  float *apart = s->outputs % 2 ? scratch(n + PANEL) : NULL, *out = apart ? apart - before * LANES : y;
  if (s->outputs % 2 && !apart) {
    s->starving = 1;
    return;
  }
  operation o = {.out = out, .a = x, .b = s->weights, .c = s->sums, .n = ceiling(s->outputs, PANEL), .m = 1, .x = s->channels, .z = s->outputs};
  if (s->taps == 1) {
    o.a = x + first * s->width * s->channels * LANES, o.out = out + before * LANES, o.y = rows * s->width;
    run(kernels.product, o);
  } else {
    o.fa = s->height, o.va = s->width, o.fb = first, o.vb = rows;
    run(kernels.convolve, o);
  }
  if (apart) memcpy(y + before * LANES, apart, n * VECTOR);
  free(apart);
}

XLA_FFI_Error* convolve(XLA_FFI_CallFrame* call) {
  if (asked(call)) return NULL;
  XLA_FFI_Buffer *x = call->arguments.buffers[0], *w = call->arguments.buffers[1], *y = call->results.buffers[0];
  shapes s = {.blocks = x->dims[0], .height = x->dims[1], .width = x->dims[2], .channels = x->dims[3], .outputs = w->dims[4], .taps = w->dims[1] * w->dims[2], .x = x->data, .y = y->data};
  int64_t inputs = s.taps * s.channels, panels = ceiling(s.outputs, PANEL);
  s.weights = scratch(ceiling(panels * PANEL * (inputs + 1), LANES));
  if (!s.weights) return starved(call);
  s.sums = s.weights + panels * PANEL * inputs;  // they begin with zeros
  memset(s.sums, 0, panels * PANEL * sizeof(float));
  run(kernels.pack, (operation){.out = s.weights, .a = w->data, .n = s.outputs, .x = inputs, .y = 1, .z = s.outputs});
  s.pieces = ceiling(16, s.blocks);
  if (s.pieces > s.height) s.pieces = s.height;
  share(call, s.blocks * s.pieces, convolve_rows, &s);
  free(s.weights);
  return s.starving ? starved(call) : NULL;
}

static void correlate_rows(shapes* s, int64_t part) {
  int64_t all = s->blocks * s->height, from = part * all / s->pieces, to = (part + 1) * all / s->pieces;
  int64_t width = ceiling(s->outputs, LANES), pixel = LANES * width * LANES;  // numbers of a turned pixel
  int64_t step = (64 << 10) / (s->width * pixel * (int64_t)sizeof(float));    // few rows at once, so that all taps and channels find them in a near cache
  if (step < 1) step = 1;
  float *sums = s->sums + part * s->taps * s->channels * width * LANES, *turned = scratch(step * s->width * pixel / LANES);
  if (!turned) {
    s->starving = 1;
    return;
  }
  memset(sums, 0, s->taps * s->channels * width * VECTOR);
  if (s->outputs % LANES) memset(turned, 0, step * s->width * pixel * sizeof(float));
  for (int64_t at = from, end; at < to; at = end) {
    int64_t block = at / s->height, first = at % s->height;
    end = at + step;
    if (end > to) end = to;
    if (end > (block + 1) * s->height) end = (block + 1) * s->height;
    int64_t pixels = (end - at) * s->width, image = s->height * s->width * s->channels * LANES;
    const float* x = s->last && block == s->blocks - 1 ? s->last : s->x + block * image;
    for (int64_t p = 0; p < pixels; p++)
      run(kernels.turn, (operation){.out = turned + p * pixel, .a = s->v + (at * s->width + p) * s->outputs * LANES, .n = s->outputs, .m = 1, .y = width * LANES});
    for (int64_t row = 0; row < (s->taps == 1 ? 1 : 3); row++)  // of taps
      for (int64_t c = 0; c < s->channels; c += PANEL)
        run(kernels.across, (operation){.out = sums + (3 * row * s->channels + c) * width * LANES,
                                        .a = x + c * LANES,
                                        .b = turned - first * s->width * pixel,
                                        .n = s->channels - c < PANEL ? s->channels - c : PANEL,
                                        .m = 1, .x = LANES, .y = width, .z = s->channels,
                                        .fa = s->height, .va = s->width, .fb = first, .vb = end - at, .fc = s->taps == 1 ? 4 : 9 + row});
  }
  free(turned);
}

XLA_FFI_Error* correlate(XLA_FFI_CallFrame* call) {
  if (asked(call)) return NULL;
  XLA_FFI_Buffer *x = call->arguments.buffers[0], *v = call->arguments.buffers[1], *w = call->results.buffers[0];
  shapes s = {.blocks = x->dims[0], .height = x->dims[1], .width = x->dims[2], .channels = x->dims[3], .outputs = v->dims[3], .taps = w->dims[1] * w->dims[2], .x = x->data, .v = v->data};
  int64_t inputs = s.taps * s.channels, width = ceiling(s.outputs, LANES), each = inputs * width * LANES;
  // The number of sums depends on the shapes alone, so that the result's bits do not depend on the threads.
  s.pieces = (4 << 20) / each;
  if (s.pieces > 16) s.pieces = 16;
  if (s.pieces > s.blocks * s.height) s.pieces = s.blocks * s.height;
  if (s.pieces < 1) s.pieces = 1;
  s.sums = scratch(s.pieces * each / LANES);
  int64_t image = s.height * s.width * s.channels;
  if (s.channels % PANEL) {  // the kernel reads a few numbers beyond the last pixel
    if ((s.last = scratch(image + PANEL))) memcpy(s.last, s.x + (s.blocks - 1) * image * LANES, image * VECTOR);
  }
  if (s.sums && (s.last || s.channels % PANEL == 0)) share(call, s.pieces, correlate_rows, &s);
  else s.starving = 1;
  for (int64_t i = 0; i < inputs && !s.starving; i++)
    for (int64_t o = 0; o < s.outputs; o++) {
      float sum = 0;
      for (int64_t p = 0; p < s.pieces; p++) sum += s.sums[p * each + i * width * LANES + o];
      ((float*)w->data)[i * s.outputs + o] = sum;
    }
  free(s.last);
  free(s.sums);
  return s.starving ? starved(call) : NULL;
}
