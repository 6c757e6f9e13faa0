#ifndef SHARDLAB_CEDITLINE_H
#define SHARDLAB_CEDITLINE_H

#include <errno.h>
#include <histedit.h>
#include <stdio.h>
#include <unistd.h>
#include <wchar.h>

/* Swift cannot call variadic functions: one fixed form for each of their uses. */

static inline EditLine *shardlab_el_open(const char *name) { return el_init(name, stdin, stdout, stderr); }

static inline int shardlab_el_set_data(EditLine *editor, void *data) { return el_set(editor, EL_CLIENTDATA, data); }

static inline void *shardlab_el_data(EditLine *editor) {
    void *data = NULL;
    el_get(editor, EL_CLIENTDATA, &data);
    return data;
}

/* Between two bytes 1 the prompt holds colour sequences, which take no room. */
static inline int shardlab_el_set_prompt(EditLine *editor, char *(*prompt)(EditLine *)) {
    return el_set(editor, EL_PROMPT_ESC, prompt, '\1');
}

static inline int shardlab_el_set_emacs(EditLine *editor) { return el_set(editor, EL_EDITOR, "emacs"); }

static inline int shardlab_el_add(
    EditLine *editor, const char *name, const char *help, unsigned char (*function)(EditLine *, int)) {
    return el_set(editor, EL_ADDFN, name, help, function);
}

static inline int shardlab_el_bind(EditLine *editor, const char *key, const char *function) {
    return el_set(editor, EL_BIND, key, function, NULL);
}

static inline int shardlab_el_set_history(EditLine *editor, History *past) {
    return el_set(editor, EL_HIST, history, past);
}

static inline int shardlab_history_set_size(History *past, int lines) {
    HistEvent event;
    return history(past, &event, H_SETSIZE, lines) < 0 ? -1 : history(past, &event, H_SETUNIQUE, 1);
}

static inline int shardlab_history_add(History *past, const char *line) {
    HistEvent event;
    return history(past, &event, H_ENTER, line);
}

/* The function reads one character: it returns 1, or 0 at the end of the input, or -1 after an error. */
static inline int shardlab_el_set_reader(EditLine *editor, int (*function)(EditLine *, wchar_t *)) {
    return el_set(editor, EL_GETCFN, function);
}

/* Sets the terminal up for editing, whatever another program has left behind. */
static inline int shardlab_el_prepare(EditLine *editor) {
    el_set(editor, EL_PREP_TERM, 0);
    return el_set(editor, EL_PREP_TERM, 1);
}

/* Draws prompt and line from the cursor's row on. */
static inline int shardlab_el_refresh(EditLine *editor) { return el_set(editor, EL_REFRESH); }

#endif
