{{/*
The regular expression for the addresses of a network such as 100.64.0.0/10 or fd00::/8, or for one address.
Open Liberty takes no networks. It compares with a peer's address as Java writes it: fd00:0:0:0:0:0:0:1.
*/}}
{{- define "justonce.network" -}}
{{- $address := splitList "/" . | first | lower -}}
{{- $isV6 := contains ":" $address -}}
{{- $width := ternary 16 8 $isV6 -}}
{{- $groups := splitList (ternary ":" "." $isV6) $address | compact -}}
{{- if contains "::" $address -}}
  {{- $zeros := repeat (sub 8 (len $groups) | max 0 | int) ":0:" -}}
  {{- $groups = replace "::" (print ":" $zeros) $address | splitList ":" | compact -}}
{{- end -}}
{{- $length := ternary (splitList "/" . | last | atoi) (ternary 128 32 $isV6) (contains "/" .) -}}
{{- $syntax := ternary "^[0-9a-f]{0,4}(:[0-9a-f]{0,4})+$" "^((25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])([.]|$)){4}$" $isV6 -}}
{{- if not (and (regexMatch $syntax $address) (regexMatch "^[^/]+(/[0-9]{1,3})?$" .) (not (regexMatch ":::|::.*::" .))
  (eq (len $groups) (ternary 8 4 $isV6)) (le $length (mul $width (len $groups)))) -}}
  {{- fail (printf "trustedProxies: %s is not an address or a network such as 100.64.0.0/10" .) -}}
{{- end -}}
{{- range $i, $group := $groups -}}
  {{- $freeBits := sub (mul $width (add1 $i)) $length | max 0 | min $width -}}
  {{- /* In IPv6, each four free bits are any last digit. The values that remain are listed. */ -}}
  {{- $freeDigits := ternary (div $freeBits 4) 0 $isV6 | int -}}
  {{- $count := index (list 1 2 4 8 16 32 64 128 256) (sub $freeBits (mul 4 $freeDigits)) -}}
  {{- $value := ternary (print "0x" (printf "%04s" $group | trunc (sub 4 $freeDigits | int)) | int) (atoi $group) $isV6 -}}
  {{- $first := sub $value (mod $value $count) | int -}}
  {{- if $i }}{{ ternary ":" "[.]" $isV6 }}{{ end }}(
  {{- if eq $count 256 }}[0-9]+{{ else }}{{ range $n, $each := untilStep $first (add $first $count | int) 1 -}}
    {{- if $n }}|{{ end -}}
    {{- if not $freeDigits }}{{ printf (ternary "%x" "%d" $isV6) $each }}
    {{- else if $each }}{{ printf "%x[0-9a-f]{%d}" $each $freeDigits }}
    {{- else }}{{ printf "[0-9a-f]{1,%d}" $freeDigits }}
    {{- end -}}
  {{- end }}{{ end }})
{{- end -}}
{{- end }}
