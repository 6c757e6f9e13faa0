SHELL := /bin/bash
.SHELLFLAGS := -eu -o pipefail -c
SETUP := setup-package setup-test setup-integration setup-all
.PHONY: run serve demo build dev package wheel release install uninstall setup setup-install $(SETUP) build-tests \
	lint test test-integration test-all bundle record record-release screenshots format clean

PROGRAM := .build/release/shardlab
FIRST_BUILD_TIME := 26 minutes on two 2 GHz cores, or 16 on two faster ones
export SHARDLAB_COMMIT := $(shell git describe --always --dirty --exclude '*' 2>/dev/null)

DEMO = data=$$(mktemp -d); trap 'rm -rf "$$data"' EXIT; failed=0; \
	for lab in overview setup execute; do \
		$(PROGRAM) run scale-out/$$lab --mode demo --plain --data-dir "$$data" || failed=1; \
	done; exit $$failed

# Start the first lab at a terminal. Without a terminal, play the SCALE-OUT labs and show each verdict.
run: build
	@if [ -t 0 ] && [ -t 1 ]; then exec $(PROGRAM) run scale-out/overview; fi; $(DEMO)

# Open the labs in a browser.
serve: build
	@exec $(PROGRAM) serve --open

demo: build
	@$(DEMO)

# The program and the tests share one build.
build: setup
	@.ci/build release shardlab

# The incremental debug build. TEST runs a Swift test target, a pytest file or `record` against it.
dev:
	@.ci/toolchain
	@.ci/setup
	@.ci/dev '$(TEST)' '$(FILTER)'

# Write a Debian package, and an archive for other Linux systems, into this folder.
package: setup-package build
	@.ci/package/debian $(PROGRAM) .
	@.ci/package/archive $(PROGRAM) .

# Write a wheel with the program and its pytest plugin into this folder.
wheel: setup-package build
	@.ci/package/wheel $(PROGRAM) .

# Write the wheel, the package and the archive of a tagged commit into .build/dist, and test them.
release: setup-package build
	@rm -rf .build/dist
	@.ci/package/release $(PROGRAM) .build/dist

# The installation prefix. DESTDIR is prepended to it, and is only set by packagers.
PREFIX ?= /usr/local
INSTALLED := bin/shardlab bin/shardlab-admin share/doc/shardlab share/man/man1/shardlab.1.gz \
	share/bash-completion/completions/shardlab share/zsh/site-functions/_shardlab \
	share/fish/vendor_completions.d/shardlab.fish

# With sudo, copy what the user has built: root may not have Swift, and would leave files that the user cannot change.
install: setup-install $(if $(SUDO_USER),,build)
	@.ci/package/install $(PROGRAM) "$(DESTDIR)$(PREFIX)"
	@echo "Installed $(DESTDIR)$(PREFIX)/bin/shardlab"

uninstall:
	@for path in $(INSTALLED); do rm -rf "$(DESTDIR)$(PREFIX)/$$path"; done

# Targets list their setup before the build, so that anything missing is reported at once.
setup:
	@.ci/toolchain
	@[ -x $(PROGRAM) ] || echo "The first build takes $(FIRST_BUILD_TIME). If you interrupt it, make resumes it."
	@.ci/setup

# These wait for `setup`, because only one apt-get can run at a time.
$(SETUP): setup-%: setup
	@.ci/setup $*

setup-install: $(if $(SUDO_USER),,setup)
	@.ci/setup install

build-tests: build
	@.ci/build release ShardLabPackageTests

# SUITES='browser lti' runs only these suites, and CONTINUE=1 only those that have not passed on this commit.
# DEADLINE is the Unix time at which the suites stop.
SELECTION = $(if $(CONTINUE),--continue) $(if $(SUITE_JOBS),--jobs $(SUITE_JOBS)) \
	$(if $(DEADLINE),--deadline $(DEADLINE)) $(SUITES)

lint:
	@.ci/toolchain
	@.ci/setup test
	@.ci/test lint

test: setup-test build-tests
	@.ci/test quick $(SELECTION)

test-integration: setup-integration build-tests
	@.ci/test integration $(SELECTION)

test-all: setup-all build-tests
	@.ci/test all $(SELECTION)

# Update the list of embedded files, after adding or removing a lab, an image, a released edition or an asset.
bundle:
	@.ci/bundle

record: build-tests
	@.ci/record .build/release

SCRIPT := PYTHONDONTWRITEBYTECODE=1 PYTHONPATH=Tests/EndToEnd .build/tools/python/bin/python -m

# Record the fixtures of a release, which every later version must accept.
record-release: setup-integration build-tests
	$(SCRIPT) release.record $(PROGRAM)
	$(SCRIPT) lti.released $(PROGRAM)

screenshots: setup-integration build
	$(SCRIPT) browser.scripts.screenshots
	$(SCRIPT) browser.scripts.record_readme

format:
	@.ci/toolchain
	swift format --in-place --recursive --parallel Package.swift Sources Tests

clean:
	rm -rf .build shardlab_*.deb shardlab-*.tar.gz shardlab-*.whl
