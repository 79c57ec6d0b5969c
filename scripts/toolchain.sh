# The Makefile and the scripts source this file in the root of the checkout. If the installed Go is older than go.mod wants, it sets
# GOTOOLCHAIN to the release that go.mod names, which Go then downloads. scripts/wheels.py does the same for pip.
installed=$(GOTOOLCHAIN=local "${GO:-go}" env GOVERSION 2>/dev/null | sed -n 's/^go1\.\([0-9]*\).*/\1/p') || installed=
if [ -n "$installed" ] && [ "$installed" -lt "$(sed -n 's/^go 1\.\([0-9]*\).*/\1/p' go.mod)" ]; then
	GOTOOLCHAIN=$(sed -n 's/^toolchain //p' go.mod)
	export GOTOOLCHAIN
fi
unset installed
