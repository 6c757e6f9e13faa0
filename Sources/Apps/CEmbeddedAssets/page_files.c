#include "page_files.h"

#pragma clang diagnostic ignored "-Wc23-extensions"

#define CSS "text/css; charset=utf-8"
#define JS "text/javascript; charset=utf-8"

typedef const unsigned char text[];

static const struct page_file files[] = {
    {"site.css", CSS, (text){
        #embed "styles/base.css" suffix(,)
        #embed "styles/header.css" suffix(,)
        #embed "styles/layout.css" suffix(,)
        #embed "styles/prose.css" suffix(,)
        #embed "styles/images.css" suffix(,)
        #embed "styles/step.css" suffix(,)
        #embed "styles/cards.css" suffix(,)
        #embed "styles/tasks.css" suffix(,)
        #embed "styles/tries.css" suffix(,)
        #embed "styles/written.css" suffix(,)
        #embed "styles/shell.css" suffix(,)
        #embed "styles/charts.css" suffix(,)
        #embed "styles/stage.css" suffix(,)
        #embed "styles/exercises.css" suffix(,)
        #embed "styles/sandbox.css" suffix(,)
        #embed "styles/catalogue.css" suffix(,)
        #embed "styles/account.css" suffix(,)
        #embed "styles/grade.css" suffix(,)
        #embed "styles/help.css" suffix(,)
        #embed "styles/phone.css" suffix(,)
        #embed "styles/board.css" suffix(,)
        #embed "styles/review.css" suffix(,)
    0}},
    {"class.css", CSS, (text){
        #embed "styles/class.css" suffix(,)
        #embed "styles/gradebook.css" suffix(,)
        #embed "styles/managing.css" suffix(,)
        #embed "styles/assignments.css" suffix(,)
        #embed "styles/packs.css" suffix(,)
        #embed "styles/dashboard.css" suffix(,)
        #embed "styles/questions.css" suffix(,)
    0}},
    {"handout.css", CSS, (text){
        #embed "styles/base.css" suffix(,)
        #embed "styles/prose.css" suffix(,)
        #embed "styles/images.css" suffix(,)
        #embed "styles/charts.css" suffix(,)
        #embed "styles/handout.css" suffix(,)
        #embed "styles/summary.css" suffix(,)
        #embed "styles/handout-print.css" suffix(,)
    0}},
    {"summary.css", CSS, (text){
        #embed "styles/summary.css" suffix(,)
        #embed "styles/cheat-sheet.css" suffix(,)
    0}},
    {"lab-picker.css", CSS, (text){
        #embed "styles/lab-picker.css" suffix(, 0)
    }},
    {"live-sandbox.css", CSS, (text){
        #embed "styles/live-sandbox.css" suffix(, 0)
    }},
    {"preview.css", CSS, (text){
        #embed "styles/preview.css" suffix(, 0)
    }},
    {"icon.svg", "image/svg+xml", (text){
        #embed "icon.svg" suffix(, 0)
    }},
    {"card-order.js", JS, (text){
        #embed "scripts/card-order.js" suffix(, 0)
    }},
    {"cards.js", JS, (text){
        #embed "scripts/cards.js" suffix(, 0)
    }},
    {"class.js", JS, (text){
        #embed "scripts/class.js" suffix(, 0)
    }},
    {"command-field.js", JS, (text){
        #embed "scripts/command-field.js" suffix(, 0)
    }},
    {"countdown.js", JS, (text){
        #embed "scripts/countdown.js" suffix(, 0)
    }},
    {"drafts.js", JS, (text){
        #embed "scripts/drafts.js" suffix(, 0)
    }},
    {"double-click.js", JS, (text){
        #embed "scripts/double-click.js" suffix(, 0)
    }},
    {"driver-port.js", JS, (text){
        #embed "scripts/driver-port.js" suffix(, 0)
    }},
    {"forms.js", JS, (text){
        #embed "scripts/forms.js" suffix(, 0)
    }},
    {"grading.js", JS, (text){
        #embed "scripts/grading.js" suffix(, 0)
    }},
    {"help.js", JS, (text){
        #embed "scripts/help.js" suffix(, 0)
    }},
    {"images.js", JS, (text){
        #embed "scripts/images.js" suffix(, 0)
    }},
    {"lab.js", JS, (text){
        #embed "scripts/lab.js" suffix(, 0)
    }},
    {"lab-picker.js", JS, (text){
        #embed "scripts/lab-picker.js" suffix(, 0)
    }},
    {"live.js", JS, (text){
        #embed "scripts/live.js" suffix(, 0)
    }},
    {"live-sandbox.js", JS, (text){
        #embed "scripts/live-sandbox.js" suffix(, 0)
    }},
    {"lti.js", JS, (text){
        #embed "scripts/lti.js" suffix(, 0)
    }},
    {"managing.js", JS, (text){
        #embed "scripts/managing.js" suffix(, 0)
    }},
    {"menu.js", JS, (text){
        #embed "scripts/menu.js" suffix(, 0)
    }},
    {"morph.js", JS, (text){
        #embed "scripts/morph.js" suffix(, 0)
    }},
    {"open-input.js", JS, (text){
        #embed "scripts/open-input.js" suffix(, 0)
    }},
    {"page.js", JS, (text){
        #embed "scripts/page.js" suffix(, 0)
    }},
    {"panes.js", JS, (text){
        #embed "scripts/panes.js" suffix(, 0)
    }},
    {"part-menus.js", JS, (text){
        #embed "scripts/part-menus.js" suffix(, 0)
    }},
    {"partial.js", JS, (text){
        #embed "scripts/partial.js" suffix(, 0)
    }},
    {"personal-link.js", JS, (text){
        #embed "scripts/personal-link.js" suffix(, 0)
    }},
    {"player.js", JS, (text){
        #embed "scripts/player.js" suffix(, 0)
    }},
    {"preview.js", JS, (text){
        #embed "scripts/preview.js" suffix(, 0)
    }},
    {"prose.js", JS, (text){
        #embed "scripts/prose.js" suffix(, 0)
    }},
    {"review.js", JS, (text){
        #embed "scripts/review.js" suffix(, 0)
    }},
    {"replays.js", JS, (text){
        #embed "scripts/replays.js" suffix(, 0)
    }},
    {"scene-layout.js", JS, (text){
        #embed "scripts/scene-layout.js" suffix(, 0)
    }},
    {"server-queue.js", JS, (text){
        #embed "scripts/server-queue.js" suffix(, 0)
    }},
    {"shortcuts.js", JS, (text){
        #embed "scripts/shortcuts.js" suffix(, 0)
    }},
    {"site.js", JS, (text){
        #embed "scripts/site.js" suffix(, 0)
    }},
    {"spotlight.js", JS, (text){
        #embed "scripts/spotlight.js" suffix(, 0)
    }},
    {"stage.js", JS, (text){
        #embed "scripts/stage.js" suffix(, 0)
    }},
    {"status.js", JS, (text){
        #embed "scripts/status.js" suffix(, 0)
    }},
    {"suggestions.js", JS, (text){
        #embed "scripts/suggestions.js" suffix(, 0)
    }},
    {"tasks.js", JS, (text){
        #embed "scripts/tasks.js" suffix(, 0)
    }},
    {"tries.js", JS, (text){
        #embed "scripts/tries.js" suffix(, 0)
    }},
    {"tween.js", JS, (text){
        #embed "scripts/tween.js" suffix(, 0)
    }},
    {"written.js", JS, (text){
        #embed "scripts/written.js" suffix(, 0)
    }},
};

size_t page_file_count(void) { return sizeof files / sizeof files[0]; }

const struct page_file *page_file(size_t index) { return &files[index]; }
