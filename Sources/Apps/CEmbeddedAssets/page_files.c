// Written by `make bundle`.
#include "page_files.h"

#pragma clang diagnostic ignored "-Wc23-extensions"

static const unsigned char file_0[] = {
#embed "icon.svg"
};

static const unsigned char file_1[] = {
#embed "scripts/card-order.js"
};

static const unsigned char file_2[] = {
#embed "scripts/cards.js"
};

static const unsigned char file_3[] = {
#embed "scripts/charts.js"
};

static const unsigned char file_4[] = {
#embed "scripts/class.js"
};

static const unsigned char file_5[] = {
#embed "scripts/code-draft.js"
};

static const unsigned char file_6[] = {
#embed "scripts/code-field.js"
};

static const unsigned char file_7[] = {
#embed "scripts/command-field.js"
};

static const unsigned char file_8[] = {
#embed "scripts/countdown.js"
};

static const unsigned char file_9[] = {
#embed "scripts/demo.js"
};

static const unsigned char file_10[] = {
#embed "scripts/double-click.js"
};

static const unsigned char file_11[] = {
#embed "scripts/drafts.js"
};

static const unsigned char file_12[] = {
#embed "scripts/dragging.js"
};

static const unsigned char file_13[] = {
#embed "scripts/driver-port.js"
};

static const unsigned char file_14[] = {
#embed "scripts/editors.js"
};

static const unsigned char file_15[] = {
#embed "scripts/exam.js"
};

static const unsigned char file_16[] = {
#embed "scripts/forms.js"
};

static const unsigned char file_17[] = {
#embed "scripts/grading.js"
};

static const unsigned char file_18[] = {
#embed "scripts/growing.js"
};

static const unsigned char file_19[] = {
#embed "scripts/handles.js"
};

static const unsigned char file_20[] = {
#embed "scripts/help.js"
};

static const unsigned char file_21[] = {
#embed "scripts/highlight.js"
};

static const unsigned char file_22[] = {
#embed "scripts/images.js"
};

static const unsigned char file_23[] = {
#embed "scripts/keys.js"
};

static const unsigned char file_24[] = {
#embed "scripts/lab-picker.js"
};

static const unsigned char file_25[] = {
#embed "scripts/lab.js"
};

static const unsigned char file_26[] = {
#embed "scripts/live-sandbox.js"
};

static const unsigned char file_27[] = {
#embed "scripts/live.js"
};

static const unsigned char file_28[] = {
#embed "scripts/lti.js"
};

static const unsigned char file_29[] = {
#embed "scripts/managing.js"
};

static const unsigned char file_30[] = {
#embed "scripts/menu.js"
};

static const unsigned char file_31[] = {
#embed "scripts/morph.js"
};

static const unsigned char file_32[] = {
#embed "scripts/open-input.js"
};

static const unsigned char file_33[] = {
#embed "scripts/page.js"
};

static const unsigned char file_34[] = {
#embed "scripts/panes.js"
};

static const unsigned char file_35[] = {
#embed "scripts/part-menus.js"
};

static const unsigned char file_36[] = {
#embed "scripts/partial.js"
};

static const unsigned char file_37[] = {
#embed "scripts/personal-link.js"
};

static const unsigned char file_38[] = {
#embed "scripts/player.js"
};

static const unsigned char file_39[] = {
#embed "scripts/preview.js"
};

static const unsigned char file_40[] = {
#embed "scripts/prose.js"
};

static const unsigned char file_41[] = {
#embed "scripts/recorded-page.js"
};

static const unsigned char file_42[] = {
#embed "scripts/recorded-states.js"
};

static const unsigned char file_43[] = {
#embed "scripts/recording-start.js"
};

static const unsigned char file_44[] = {
#embed "scripts/recording.js"
};

static const unsigned char file_45[] = {
#embed "scripts/replays.js"
};

static const unsigned char file_46[] = {
#embed "scripts/requests.js"
};

static const unsigned char file_47[] = {
#embed "scripts/review.js"
};

static const unsigned char file_48[] = {
#embed "scripts/scene-layout.js"
};

static const unsigned char file_49[] = {
#embed "scripts/server-queue.js"
};

static const unsigned char file_50[] = {
#embed "scripts/shell-size.js"
};

static const unsigned char file_51[] = {
#embed "scripts/shortcuts.js"
};

static const unsigned char file_52[] = {
#embed "scripts/site.js"
};

static const unsigned char file_53[] = {
#embed "scripts/spotlight.js"
};

static const unsigned char file_54[] = {
#embed "scripts/stage.js"
};

static const unsigned char file_55[] = {
#embed "scripts/status.js"
};

static const unsigned char file_56[] = {
#embed "scripts/suggestions.js"
};

static const unsigned char file_57[] = {
#embed "scripts/tasks.js"
};

static const unsigned char file_58[] = {
#embed "scripts/text-field.js"
};

static const unsigned char file_59[] = {
#embed "scripts/tiles.js"
};

static const unsigned char file_60[] = {
#embed "scripts/tries.js"
};

static const unsigned char file_61[] = {
#embed "scripts/tween.js"
};

static const unsigned char file_62[] = {
#embed "scripts/written.js"
};

static const unsigned char file_63[] = {
#embed "styles/account.css"
};

static const unsigned char file_64[] = {
#embed "styles/assignments.css"
};

static const unsigned char file_65[] = {
#embed "styles/banner.css"
};

static const unsigned char file_66[] = {
#embed "styles/base.css"
};

static const unsigned char file_67[] = {
#embed "styles/board.css"
};

static const unsigned char file_68[] = {
#embed "styles/cards.css"
};

static const unsigned char file_69[] = {
#embed "styles/catalogue.css"
};

static const unsigned char file_70[] = {
#embed "styles/charts.css"
};

static const unsigned char file_71[] = {
#embed "styles/cheat-sheet.css"
};

static const unsigned char file_72[] = {
#embed "styles/class.css"
};

static const unsigned char file_73[] = {
#embed "styles/constraints.css"
};

static const unsigned char file_74[] = {
#embed "styles/dashboard.css"
};

static const unsigned char file_75[] = {
#embed "styles/demo.css"
};

static const unsigned char file_76[] = {
#embed "styles/editor.css"
};

static const unsigned char file_77[] = {
#embed "styles/exercises.css"
};

static const unsigned char file_78[] = {
#embed "styles/grade.css"
};

static const unsigned char file_79[] = {
#embed "styles/gradebook.css"
};

static const unsigned char file_80[] = {
#embed "styles/growing.css"
};

static const unsigned char file_81[] = {
#embed "styles/guide.css"
};

static const unsigned char file_82[] = {
#embed "styles/handout-print.css"
};

static const unsigned char file_83[] = {
#embed "styles/handout.css"
};

static const unsigned char file_84[] = {
#embed "styles/header.css"
};

static const unsigned char file_85[] = {
#embed "styles/help-panel.css"
};

static const unsigned char file_86[] = {
#embed "styles/help.css"
};

static const unsigned char file_87[] = {
#embed "styles/images.css"
};

static const unsigned char file_88[] = {
#embed "styles/keys.css"
};

static const unsigned char file_89[] = {
#embed "styles/lab-picker.css"
};

static const unsigned char file_90[] = {
#embed "styles/layout.css"
};

static const unsigned char file_91[] = {
#embed "styles/live-sandbox.css"
};

static const unsigned char file_92[] = {
#embed "styles/managing.css"
};

static const unsigned char file_93[] = {
#embed "styles/manual.css"
};

static const unsigned char file_94[] = {
#embed "styles/packs.css"
};

static const unsigned char file_95[] = {
#embed "styles/phone.css"
};

static const unsigned char file_96[] = {
#embed "styles/pipeline.css"
};

static const unsigned char file_97[] = {
#embed "styles/preview.css"
};

static const unsigned char file_98[] = {
#embed "styles/prose.css"
};

static const unsigned char file_99[] = {
#embed "styles/questions.css"
};

static const unsigned char file_100[] = {
#embed "styles/recording.css"
};

static const unsigned char file_101[] = {
#embed "styles/results.css"
};

static const unsigned char file_102[] = {
#embed "styles/review.css"
};

static const unsigned char file_103[] = {
#embed "styles/sandbox.css"
};

static const unsigned char file_104[] = {
#embed "styles/shell.css"
};

static const unsigned char file_105[] = {
#embed "styles/stage.css"
};

static const unsigned char file_106[] = {
#embed "styles/step.css"
};

static const unsigned char file_107[] = {
#embed "styles/summary.css"
};

static const unsigned char file_108[] = {
#embed "styles/tasks.css"
};

static const unsigned char file_109[] = {
#embed "styles/tiles.css"
};

static const unsigned char file_110[] = {
#embed "styles/tries.css"
};

static const unsigned char file_111[] = {
#embed "styles/written.css"
};

static const struct page_file files[] = {
    {"icon.svg", file_0, sizeof file_0},
    {"scripts/card-order.js", file_1, sizeof file_1},
    {"scripts/cards.js", file_2, sizeof file_2},
    {"scripts/charts.js", file_3, sizeof file_3},
    {"scripts/class.js", file_4, sizeof file_4},
    {"scripts/code-draft.js", file_5, sizeof file_5},
    {"scripts/code-field.js", file_6, sizeof file_6},
    {"scripts/command-field.js", file_7, sizeof file_7},
    {"scripts/countdown.js", file_8, sizeof file_8},
    {"scripts/demo.js", file_9, sizeof file_9},
    {"scripts/double-click.js", file_10, sizeof file_10},
    {"scripts/drafts.js", file_11, sizeof file_11},
    {"scripts/dragging.js", file_12, sizeof file_12},
    {"scripts/driver-port.js", file_13, sizeof file_13},
    {"scripts/editors.js", file_14, sizeof file_14},
    {"scripts/exam.js", file_15, sizeof file_15},
    {"scripts/forms.js", file_16, sizeof file_16},
    {"scripts/grading.js", file_17, sizeof file_17},
    {"scripts/growing.js", file_18, sizeof file_18},
    {"scripts/handles.js", file_19, sizeof file_19},
    {"scripts/help.js", file_20, sizeof file_20},
    {"scripts/highlight.js", file_21, sizeof file_21},
    {"scripts/images.js", file_22, sizeof file_22},
    {"scripts/keys.js", file_23, sizeof file_23},
    {"scripts/lab-picker.js", file_24, sizeof file_24},
    {"scripts/lab.js", file_25, sizeof file_25},
    {"scripts/live-sandbox.js", file_26, sizeof file_26},
    {"scripts/live.js", file_27, sizeof file_27},
    {"scripts/lti.js", file_28, sizeof file_28},
    {"scripts/managing.js", file_29, sizeof file_29},
    {"scripts/menu.js", file_30, sizeof file_30},
    {"scripts/morph.js", file_31, sizeof file_31},
    {"scripts/open-input.js", file_32, sizeof file_32},
    {"scripts/page.js", file_33, sizeof file_33},
    {"scripts/panes.js", file_34, sizeof file_34},
    {"scripts/part-menus.js", file_35, sizeof file_35},
    {"scripts/partial.js", file_36, sizeof file_36},
    {"scripts/personal-link.js", file_37, sizeof file_37},
    {"scripts/player.js", file_38, sizeof file_38},
    {"scripts/preview.js", file_39, sizeof file_39},
    {"scripts/prose.js", file_40, sizeof file_40},
    {"scripts/recorded-page.js", file_41, sizeof file_41},
    {"scripts/recorded-states.js", file_42, sizeof file_42},
    {"scripts/recording-start.js", file_43, sizeof file_43},
    {"scripts/recording.js", file_44, sizeof file_44},
    {"scripts/replays.js", file_45, sizeof file_45},
    {"scripts/requests.js", file_46, sizeof file_46},
    {"scripts/review.js", file_47, sizeof file_47},
    {"scripts/scene-layout.js", file_48, sizeof file_48},
    {"scripts/server-queue.js", file_49, sizeof file_49},
    {"scripts/shell-size.js", file_50, sizeof file_50},
    {"scripts/shortcuts.js", file_51, sizeof file_51},
    {"scripts/site.js", file_52, sizeof file_52},
    {"scripts/spotlight.js", file_53, sizeof file_53},
    {"scripts/stage.js", file_54, sizeof file_54},
    {"scripts/status.js", file_55, sizeof file_55},
    {"scripts/suggestions.js", file_56, sizeof file_56},
    {"scripts/tasks.js", file_57, sizeof file_57},
    {"scripts/text-field.js", file_58, sizeof file_58},
    {"scripts/tiles.js", file_59, sizeof file_59},
    {"scripts/tries.js", file_60, sizeof file_60},
    {"scripts/tween.js", file_61, sizeof file_61},
    {"scripts/written.js", file_62, sizeof file_62},
    {"styles/account.css", file_63, sizeof file_63},
    {"styles/assignments.css", file_64, sizeof file_64},
    {"styles/banner.css", file_65, sizeof file_65},
    {"styles/base.css", file_66, sizeof file_66},
    {"styles/board.css", file_67, sizeof file_67},
    {"styles/cards.css", file_68, sizeof file_68},
    {"styles/catalogue.css", file_69, sizeof file_69},
    {"styles/charts.css", file_70, sizeof file_70},
    {"styles/cheat-sheet.css", file_71, sizeof file_71},
    {"styles/class.css", file_72, sizeof file_72},
    {"styles/constraints.css", file_73, sizeof file_73},
    {"styles/dashboard.css", file_74, sizeof file_74},
    {"styles/demo.css", file_75, sizeof file_75},
    {"styles/editor.css", file_76, sizeof file_76},
    {"styles/exercises.css", file_77, sizeof file_77},
    {"styles/grade.css", file_78, sizeof file_78},
    {"styles/gradebook.css", file_79, sizeof file_79},
    {"styles/growing.css", file_80, sizeof file_80},
    {"styles/guide.css", file_81, sizeof file_81},
    {"styles/handout-print.css", file_82, sizeof file_82},
    {"styles/handout.css", file_83, sizeof file_83},
    {"styles/header.css", file_84, sizeof file_84},
    {"styles/help-panel.css", file_85, sizeof file_85},
    {"styles/help.css", file_86, sizeof file_86},
    {"styles/images.css", file_87, sizeof file_87},
    {"styles/keys.css", file_88, sizeof file_88},
    {"styles/lab-picker.css", file_89, sizeof file_89},
    {"styles/layout.css", file_90, sizeof file_90},
    {"styles/live-sandbox.css", file_91, sizeof file_91},
    {"styles/managing.css", file_92, sizeof file_92},
    {"styles/manual.css", file_93, sizeof file_93},
    {"styles/packs.css", file_94, sizeof file_94},
    {"styles/phone.css", file_95, sizeof file_95},
    {"styles/pipeline.css", file_96, sizeof file_96},
    {"styles/preview.css", file_97, sizeof file_97},
    {"styles/prose.css", file_98, sizeof file_98},
    {"styles/questions.css", file_99, sizeof file_99},
    {"styles/recording.css", file_100, sizeof file_100},
    {"styles/results.css", file_101, sizeof file_101},
    {"styles/review.css", file_102, sizeof file_102},
    {"styles/sandbox.css", file_103, sizeof file_103},
    {"styles/shell.css", file_104, sizeof file_104},
    {"styles/stage.css", file_105, sizeof file_105},
    {"styles/step.css", file_106, sizeof file_106},
    {"styles/summary.css", file_107, sizeof file_107},
    {"styles/tasks.css", file_108, sizeof file_108},
    {"styles/tiles.css", file_109, sizeof file_109},
    {"styles/tries.css", file_110, sizeof file_110},
    {"styles/written.css", file_111, sizeof file_111},
};

size_t page_file_count(void) { return sizeof files / sizeof files[0]; }

const struct page_file *page_file(size_t index) { return &files[index]; }
