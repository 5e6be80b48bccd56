/* A module with a type of its own, for tests: NOTE.SET key text, NOTE.GET key. Built without any header.
   With -DEMPTY='"name"' it is a module of that name without types and commands. */
typedef struct {
  unsigned long long version;
  void *(*load)(void *io, int encoding);
  void (*save)(void *io, void *note);
  void (*rewrite)(void *io, void *key, void *note);
  unsigned long (*size)(const void *note);
  void (*digest)(void *digest, void *note);
  void (*free)(void *note);
} methods;

static int (*get_api)(const char *name, void *function);
static void *(*open_key)(void *ctx, void *name, int mode);
static int (*set_value)(void *key, void *type, void *note);
static void *(*get_value)(void *key);
static const char *(*text_of)(const void *string, unsigned long *length);
static char *(*copy)(const char *text);
static int (*reply)(void *ctx, const char *text);
static int (*replicate)(void *ctx);
static void (*close_key)(void *key);
static void (*save_text)(void *io, const char *text, unsigned long length);
static char *(*load_text)(void *io, unsigned long *length);
static void (*save_number)(void *io, unsigned long long number);
static unsigned long long (*load_number)(void *io);
static void (*emit)(void *io, const char *command, const char *format, ...);
static void (*release)(void *memory);
static void *type;

static unsigned long length_of(const char *text) {
  unsigned long length = 0;
  while (text[length]) length++;
  return length;
}

static void save(void *io, void *note) {
  save_number(io, 7);
  save_text(io, note, length_of(note) + 1);
}

static void *load(void *io, int encoding) {
  (void)encoding;
  load_number(io);
  return load_text(io, 0);
}

static void rewrite(void *io, void *key, void *note) { emit(io, "NOTE.SET", "sc", key, note); }

static int set(void *ctx, void **argv, int argc) {
  if (argc != 3) return reply(ctx, "NOTE.SET key text");
  void *key = open_key(ctx, argv[1], 2);
  set_value(key, type, copy(text_of(argv[2], 0)));
  close_key(key);
  replicate(ctx);
  return reply(ctx, "OK");
}

static int get(void *ctx, void **argv, int argc) {
  void *key = argc == 2 ? open_key(ctx, argv[1], 1) : 0;
  int status = reply(ctx, key ? get_value(key) : "");
  if (key) close_key(key);
  return status;
}

int RedisModule_OnLoad(void *ctx, void **argv, int argc) {
  int (*create)(void *, const char *, void *, const char *, int, int, int);
  void *(*create_type)(void *, const char *, int, methods *);
  void (*name)(void *, const char *, int, int);
  methods own = {1, load, save, rewrite, 0, 0, 0};
  struct { const char *name; void *function; } needed[] = {
    {"OpenKey", &open_key}, {"ModuleTypeSetValue", &set_value}, {"ModuleTypeGetValue", &get_value}, {"StringPtrLen", &text_of},
    {"Strdup", &copy}, {"ReplyWithSimpleString", &reply}, {"ReplicateVerbatim", &replicate}, {"CloseKey", &close_key},
    {"SaveStringBuffer", &save_text}, {"LoadStringBuffer", &load_text}, {"SaveUnsigned", &save_number}, {"LoadUnsigned", &load_number},
    {"EmitAOF", &emit}, {"Free", &release}, {"CreateCommand", &create}, {"CreateDataType", &create_type}, {"SetModuleAttribs", &name},
  };
  char full[64] = "RedisModule_";
  (void)argv, (void)argc;
  get_api = (int (*)(const char *, void *))((void **)ctx)[0];
  for (unsigned long i = 0; i < sizeof needed / sizeof *needed; i++) {
    unsigned long length = length_of(needed[i].name);
    for (unsigned long c = 0; c <= length; c++) full[12 + c] = needed[i].name[c];
    if (get_api(full, needed[i].function)) return 1;
  }
#ifdef EMPTY
  name(ctx, EMPTY, 1, 1);
  return 0;
#endif
  name(ctx, "notes", 1, 1);
  own.free = release;
  type = create_type(ctx, "testnotes", 0, &own);
  return !type || create(ctx, "note.set", set, "write deny-oom", 1, 1, 1) || create(ctx, "note.get", get, "readonly", 1, 1, 1);
}
