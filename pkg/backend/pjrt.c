//go:build cgo && linux

#define _GNU_SOURCE  // for dlinfo
#include "pjrt.h"

#include <dlfcn.h>
#include <stdatomic.h>
#include <stdint.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "_cgo_export.h"

// The places of functions in the plugin's table, which has them in a row after its version.
enum {
  ERROR_DESTROY = 0,  // PJRT_Error_Destroy
  CLIENT_CREATE = 10,  // PJRT_Client_Create
  CLIENT_COMPILE = 20,  // PJRT_Client_Compile
  EXECUTABLE_DESTROY = 40,  // PJRT_Executable_Destroy
  EXECUTABLE_SERIALIZE = 49,  // PJRT_Executable_Serialize
  GET_EXECUTABLE = 51,  // PJRT_LoadedExecutable_GetExecutable
  EXECUTE = 55,  // PJRT_LoadedExecutable_Execute
  DESERIALIZE_AND_LOAD = 56,  // PJRT_Executable_DeserializeAndLoad
  FUNCTIONS
};

typedef PJRT_Error* call(void* args);

typedef struct extension {
  size_t struct_size;
  int type;
  struct extension* next;
  call* functions[];
} extension;

typedef struct {
  size_t struct_size;
  extension* extensions;
  struct {
    size_t struct_size;
    void* extension;
    int major, minor;
  } version;
  call* functions[FUNCTIONS];
} api_table;

// An intercepted plugin, with its own functions.
static struct {
  void* library;
  api_table* api;
  call *create, *compile, *execute;
} plugins[2];

static PJRT_Error* create_client(plugin_kind kind, void* args) {
  PJRT_Error* err = plugins[kind].create(args);
  if (!err) clientCreated(((PJRT_Client_Create_Args*)args)->client);
  return err;
}

// The arguments of a call do not say which plugin it is for.
static PJRT_Error* create_for_cpu(void* args) { return create_client(CPU_PLUGIN, args); }
static PJRT_Error* create_for_cuda(void* args) { return create_client(CUDA_PLUGIN, args); }
static PJRT_Error* compile_for_cpu(void* args) { return compileOurs(CPU_PLUGIN, args); }
static PJRT_Error* compile_for_cuda(void* args) { return compileOurs(CUDA_PLUGIN, args); }

PJRT_Error* compile_program(plugin_kind kind, PJRT_Client_Compile_Args* args) { return plugins[kind].compile(args); }

int intercept(plugin_kind kind, const char* path) {
  void* library = dlopen(path, RTLD_LAZY | RTLD_LOCAL);  // never closed, as go-xla's own handle
  api_table* (*get)(void) = library ? (api_table * (*)(void)) dlsym(library, "GetPjrtApi") : NULL;
  api_table* table = get ? get() : NULL;
  if (!table || table->version.major != 0 || table->struct_size < sizeof(api_table)) return 1;
  if (plugins[kind].api) return table != plugins[kind].api;  // a second plugin compiles as it does

  // The table is constant for its compiler, which may have put it where nothing can be written.
  uintptr_t page = sysconf(_SC_PAGESIZE), start = (uintptr_t)table & ~(page - 1);
  if (mprotect((void*)start, (uintptr_t)(table + 1) - start, PROT_READ | PROT_WRITE)) return 1;
  plugins[kind].library = library;
  plugins[kind].api = table;
  plugins[kind].create = table->functions[CLIENT_CREATE];
  plugins[kind].compile = table->functions[CLIENT_COMPILE];
  plugins[kind].execute = table->functions[EXECUTE];
  table->functions[CLIENT_CREATE] = kind == CPU_PLUGIN ? create_for_cpu : create_for_cuda;
  table->functions[CLIENT_COMPILE] = kind == CPU_PLUGIN ? compile_for_cpu : compile_for_cuda;
  return 0;
}

// execute_later asks for no event of completion, which PJRT allows. go-xla waits only if it finds one in the arguments afterwards.
static PJRT_Error* execute_later(void* args) {
  struct {
    size_t struct_size;
    void *extension, *executable, *options, *arguments;
    size_t num_devices, num_arguments;
    void *outputs, *complete_events;
  }* execution = args;
  execution->complete_events = NULL;
  return plugins[CUDA_PLUGIN].execute(args);
}

void execute_without_waiting(void) { plugins[CUDA_PLUGIN].api->functions[EXECUTE] = execute_later; }

static size_t callbacks;  // see execute_on_caller
static atomic_flag executing = ATOMIC_FLAG_INIT;

// execute_here runs a program on the calling thread, unless another thread does so: further programs wait for XLA's thread, so that they neither take more
// processors nor more memory. A thread has the plugin's variables once it has used one of them, at the latest after its first program.
static PJRT_Error* execute_here(void* args) {
  call* execute = plugins[CPU_PLUGIN].execute;
  char* variables = NULL;
  if (dlinfo(plugins[CPU_PLUGIN].library, RTLD_DI_TLS_DATA, &variables) || !variables || atomic_flag_test_and_set(&executing)) return execute(args);
  int* inside = (int*)(variables + callbacks);
  ++*inside;
  PJRT_Error* err = execute(args);
  --*inside;
  atomic_flag_clear(&executing);
  return err;
}

void execute_on_caller(size_t offset) {
  callbacks = offset;
  plugins[CPU_PLUGIN].api->functions[EXECUTE] = execute_here;
}

// failed frees an error that is not reported, and says whether there was one.
static int failed(api_table* api, PJRT_Error* err) {
  if (!err) return 0;
  struct {
    size_t struct_size;
    void* extension;
    PJRT_Error* error;
  } args = {sizeof args, NULL, err};
  api->functions[ERROR_DESTROY](&args);
  return 1;
}

int load_program(plugin_kind kind, PJRT_Client* client, const char* bytes, size_t size, PJRT_LoadedExecutable** loaded) {
  api_table* api = plugins[kind].api;
  struct {
    size_t struct_size;
    void* extension;
    PJRT_Client* client;
    const char* bytes;
    size_t size;
    PJRT_LoadedExecutable* loaded;  // out
    const char* options;            // none: those that the program was compiled with
    size_t options_size;
  } args = {sizeof args, NULL, client, bytes, size};
  if (failed(api, api->functions[DESERIALIZE_AND_LOAD](&args))) return 1;
  *loaded = args.loaded;
  return 0;
}

int serialize_program(plugin_kind kind, PJRT_LoadedExecutable* loaded, serialized_program* out) {
  api_table* api = plugins[kind].api;
  struct {
    size_t struct_size;
    void* extension;
    PJRT_LoadedExecutable* loaded;
    PJRT_Executable* executable;  // out
  } get = {sizeof get, NULL, loaded};
  if (failed(api, api->functions[GET_EXECUTABLE](&get))) return 1;

  struct {
    size_t struct_size;
    void* extension;
    const PJRT_Executable* executable;
    const char* bytes;           // out
    size_t size;                 // out
    void* owner;                 // out
    void (*free)(void* owner);   // out
  } args = {sizeof args, NULL, get.executable};
  int bad = failed(api, api->functions[EXECUTABLE_SERIALIZE](&args));
  if (!bad) *out = (serialized_program){args.bytes, args.size, args.owner, args.free};

  struct {
    size_t struct_size;
    void* extension;
    PJRT_Executable* executable;
  } end = {sizeof end, NULL, get.executable};
  failed(api, api->functions[EXECUTABLE_DESTROY](&end));
  return bad;
}

void free_program(serialized_program* p) { p->free(p->owner); }

int register_function(const char* name, void* function) {
  enum { FFI = 5, REGISTER_HANDLER = 2 };  // PJRT_Extension_Type_FFI, and the place of its function
  api_table* api = plugins[CPU_PLUGIN].api;
  extension* e = api->extensions;
  while (e && e->type != FFI) e = e->next;
  if (!e) return 1;
  struct {
    size_t struct_size;
    const char* name;
    size_t name_size;
    void* function;
    const char* platform;
    size_t platform_size;
    int traits;
  } args = {sizeof args, name, strlen(name), function, "Host", 4, 0};
  return failed(api, e->functions[REGISTER_HANDLER](&args));
}
