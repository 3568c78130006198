#!/bin/sh
# Draws the README's picture: four moments of turncoat, in two rows. It needs meshsim on the PATH.
#
#   sh docs/distrust.sh >docs/distrust.svg
#
# TestDocs in cmd/meshsim/cli fails if the picture is out of date.
set -eu

draw() { meshsim topology turncoat --by-trust --at "$1" --format svg; }

# The panels share the legend of the partition, which has the most entries.
partition=$(draw 20s)
size() { printf '%s\n' "$partition" | sed -n "1s/.* $1=\"\([0-9]*\)\".*/\1/p"; }
legend='/^<g transform="translate(30 /,$'
footer=50
width=$(size width)
height=$(($(size height) - footer))

# panel COLUMN ROW TIME CAPTION
panel() {
	svg=$(draw "$3")
	counts=$(printf '%s\n' "$svg" | sed -n 's/.*>\([1-9][0-9]* [^<]* n0\)<.*/\1/p' | paste -sd, - | sed 's/,/, /g')
	echo "<g transform=\"translate($(($1 * width)) $(($2 * height)))\">"
	printf '%s\n' "$svg" | sed -e "s/>turncoat at $3[^<]*</>$3: $4</" -e "s/>Each node[^<]*</ font-size=\"16\">$counts</" -e "${legend}d"
	echo '</svg></g>'
}

total=$((2 * height + footer + 20))
echo "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"720\" height=\"$((360 * total / width))\""
echo "  viewBox=\"0 0 $((2 * width)) $total\" font-family=\"Liberation Sans, Arial, sans-serif\" font-size=\"12\">"
echo '<rect width="100%" height="100%" fill="white"/>'
panel 0 0 9s 'all nodes trust n0'
panel 1 0 20s 'n0 has lied, and its side doubts it'
panel 0 1 29s 'n0 has lied again, and its side blocks it'
panel 1 1 35s 'warnings have crossed the healed links'
echo "<g transform=\"translate($((width / 3)) $((2 * height + 5))) scale(1.33) translate(0 -$height)\">"
printf '%s\n' "$partition" | sed -n "${legend}p" | sed -e '$d' -e 's/>[0-9][0-9]* />/' -e 's/ ([0-9]*)</</'
echo '</g></svg>'
