SHELL := /bin/bash
.SHELLFLAGS := -eu -o pipefail -c
.PHONY: run serve test record setup build demo package install uninstall lint format clean

# Start the first lab at a terminal; without one, play the SCALE-OUT labs and show each verdict.
run: build
	@if [ -t 0 ] && [ -t 1 ]; then exec .build/release/shardlab run scale-out/overview; else $(MAKE) --no-print-directory demo; fi

# Open the labs in a browser.
serve: build
	@exec .build/release/shardlab serve

demo: build
	@data=$$(mktemp -d); trap 'rm -rf "$$data"' EXIT; failed=0; \
	for lab in overview setup execute; do \
		.build/release/shardlab run scale-out/$$lab --mode demo --plain --data-dir "$$data" || failed=1; \
	done; exit $$failed

# Debug information would take a sixth of the build's time. BSON is built first because the longest chain of modules
# depends on it, and the package manager would begin with others.
RELEASE := -c release -debug-info-format none
BUILD := $(RELEASE) --static-swift-stdlib

build: setup
	swift build $(BUILD) --target BSON
	swift build $(BUILD) --product shardlab

PROGRAM := .build/release/shardlab

# Write a Debian package into this folder.
package: build
	@.ci/package/debian $(PROGRAM) .

# Where make install copies to; DESTDIR stands before it and is empty except for packagers.
PREFIX ?= /usr/local
INSTALLED := bin/shardlab share/doc/shardlab share/man/man1/shardlab.1.gz \
	share/bash-completion/completions/shardlab share/zsh/site-functions/_shardlab \
	share/fish/vendor_completions.d/shardlab.fish

# With sudo, copy what the user has built: root may not have Swift, and would leave files that the user cannot change.
install: $(if $(SUDO_USER),,build)
	@.ci/package/install $(PROGRAM) "$(DESTDIR)$(PREFIX)"
	@echo "Installed $(DESTDIR)$(PREFIX)/bin/shardlab"

uninstall:
	@for path in $(INSTALLED); do rm -rf "$(DESTDIR)$(PREFIX)/$$path"; done

setup:
	@.ci/setup

# One release build with testing enabled, then everything that must hold.
TEST_BUILD := $(RELEASE) --scratch-path .build-test -Xswiftc -enable-testing
SHARDLAB := .build-test/release/shardlab

# Seeds that must hold: of each lab, of the swarm and of the elastic swarm. For more: make test SWARM_SEEDS=100000.
LAB_SEEDS := 5
SWARM_SEEDS := 1000
ELASTIC_SEEDS := 100
# Random scripts, labs, submissions and progress files that must not end the program.
FUZZ_SEEDS := 2000

test: setup lint
	swift build $(TEST_BUILD) --target BSON
	swift build $(TEST_BUILD) --build-tests
	$(SHARDLAB) lint labs
	$(SHARDLAB) test labs --strict
	$(SHARDLAB) test labs --seeds $(LAB_SEEDS)
	$(SHARDLAB) bench swarm --seeds $(SWARM_SEEDS)
	$(SHARDLAB) bench elastic-swarm --seeds $(ELASTIC_SEEDS)
	$(SHARDLAB) bench fuzz --seeds $(FUZZ_SEEDS)
	Tests/Durability/run --program $(SHARDLAB)
	Tests/Package/run --program $(SHARDLAB)
	Tests/Browser/run --program $(SHARDLAB)
	swift test $(TEST_BUILD) --skip-build

# Write what the tests compare with again: the shell's reference, diagnostics, outputs, transcripts and pictures.
record: setup
	SHARDLAB_WRITE_DOCS=1 SHARDLAB_RECORD=1 swift test \
		--filter 'ReferenceTests|SpecificationTests|ScriptTests|TranscriptTests|WrongAnswerTests|LabViewsTests|CarriedLabsTests'
	git status --short

lint:
	swift format lint --strict --recursive --parallel Package.swift Sources Tests

format:
	swift format --in-place --recursive --parallel Package.swift Sources Tests

clean:
	rm -rf .build .build-test shardlab_*.deb
