/**
 * Advance widths of Inter in thousandths of an em, in base 36. Each key is the first code point of a consecutive run.
 * `src/io/font/char-widths.test.ts` generates this file from the font files.
 */
export const charWidths = {
  400: {
    32: "7u 80 cy hm hu ra hx 8c a5 a5 dx ie 81 cs 81 a1 hj bb gy h6 hy gi h9 fq h7 h9 81 8e ie ie ie e8 qu j6 i7 kb k2 gq gf kr ko 7h fv io fq p4 ky l9 hr l9 hw hu hy kp j6 re iz iv hh a5 a1 a5 d4 cp 8z fm h1 fw h1 g8 ab h2 gg 6r 6r f9 6r oc gf go h1 h1 ah eo 94 gg fn mr f6 fn fd bv 99 bv ie",
    160: "7u 80 fw gz k5 fa 7j ft gf pf cm g7 ie  ij da co ie ca ce 8z ga gr 81 7h 8h df g7 mb nk oi e8       rm          kf       ie l9      ho h5       pi          g7       ie go      h1",
    272: "kf h1                     ll gg          6r nc dh     em       fn a0 gj 6r        ky gf       rx rs                   hy 94                        8r h1 m0 i9 h1 lv ja kb kb g3 kf nv hm h1 f3 gq kr h6 gf au",
    880: "    7f 7i ky    7h fw fw fw 8e fv     7j   81          j6 i7 g3 iy gq hh ko l9 7h io j6 p4 ky i9 l9 ko hr  j5 hy iv oh iz og lf        ih gk fn g8 ey e6 gg ha 7o em hu ga gb fj go gt h1 fu hd cy gg k1 ft lm md      io hm hn io   j2 mt em     gi eu                   k5 hm fw 6r l9 cj cj   kb p4  h1 kb kb kb",
    1024: "  ne  kb hu 7h  fv uy v9 ol    k3 j6 hy i7 g3 ms gq qo h6 ky  io kt p4 ko l9 ko hr kb hy hh n1 iz k1 jh qm r1 mp oj i2 kb s7 hw fm gi fp c5 h2 g8 mj dr gg  f2 g0 lf gd go gc h1 fw cy fn j4 f6 gm g2 mv n9 hw kh fj fw nf ff   gg  fw eo 6r  6r pp ox gg    gc ox mf j5 h4 ql lq j6 fv q2 lk nq jb vu qn f5 ej og lm l9 go jl gh   10v vr       jr fq hk        ky gg j5 h4 hn gy g3 c5 g3 c5 i4 f2 r8 n2 h6 dr jn fm ij ga   nb hf l2 gs re iu us pm re ln kb fw hy cy iv fn iv fn ji fq pg ic jv gh jh g2 jh gg nc ju nc ju 7h   iz gb kt g0 ko gd ko gd jv gh p4 lf 6r     rm pi   kq g8       h9 h9       l9 go             g3 c5   gg c5 ji eh iz f6                                                ge",
    8192: "  dw       52       9z 9z i1 dw rs    79 79 6q  c9 c9 bp  do  fn    o1         52   67 cb      ap ap          5c",
    8352: "ka kb ka gs gz nv le qu v5 qj mq h1 ij jq hy 12n  ih kr j6 hl kb   hy f2 gj  k7 ji k6 i7",
    8448: "                   cd   ud            gz",
    8592: " n6  n6",
    8704: "                  ie",
  },
  600: {
    32: "70 8y ej hw i3 rx if 92 ae ae f0 ip 8v cy 8v aj ic br hc hp ij h1 hs g1 ht hs 8v 96 ip ip ip f4 rs k8 ic kh k3 gu gc ku kq 7p g4 jk fq pn l4 ld hy lh i5 i3 id kg k8 sd k0 ju i5 ae aj ae de d2 9s fz hd g7 hd gg at he h1 7a 7a fu 7a p1 h0 gx hd hd b1 fa 9u h1 gb nc ft gd fq cn 9z cn ip",
    160: "70 8y g7 hi ku fo 8s ft h0 pf ct hn ip  ig ck cr ip cm cw 9s h3 gp 8v 99 90 dk hn n4 o6 p8 f4       s6          kw       ip ld      ia hw       pd          gi       ip gx      hd",
    272: "kw hd                     m5 h1          7a nt ej     fr       fx bn gq 7a        l4 h0       s6 rk                   id 9u                        9b hd n4 i8 hd n0 kd kh kh gu kw ov i9 hd gz gu ku hp gc c6",
    880: "    7w 7y l4    7y g7 g7 g7 96 g4     8u   8v          k8 ic g6 k3 gu i5 kq ld 7p jk k8 pn l4 it ld kq hy  j8 id ju oq k0 oq lm        j1 gt gb gn fb em h1 hd 8a fr il h3 gu fj gx hg hd g6 hv ds h0 lh gf ml mx      jk ia i9 jd   k9 os fr     gk ex                   ku ia g7 7a ld d2 d2   kh pn  hd kh kh kh",
    1024: "  np  kh i3 7p  g4 v1 va os    k6 k8 hz ic g6 np gu sp hp l4  jk ku pn kq ld kq hy kh id ip n6 k0 kw jm r7 ru my p7 ib kh sq i5 fz gt fx cg hy gg nj e7 h1  fu gj m6 gz gx gt hd g7 ds gd ks ft hp gi nk o7 ij ls g4 g8 nv fu   h1  g8 fa 7a  7a q2 pg h1    gt qf nt jk hn rf mm k8 g9 r2 mm oa ka wj rt fn ex oq ml ld gx kk gy   11p wr       jw g4 i9        l4 h1 jk hn i3 gz g6 cg g6 cg id fn tj ob hp e7 kn gm ji h6   o7 i9 le hm rr jf v6 py si mr kh g7 id ds ju gb ju gb ku gm q3 ja k9 h5 jm gi jm h1 oa kl oa kl 7p   j7 gz ku gj kq gz kq gz k9 h5 pn m6 7a     s6 pd   ks gg       hq hq       ld gx             g6 cg   gz cg l5 ev k0 ft                                                h6",
    8192: "  dw       4m       bq bq hz dw rs    86 86 7l  e3 dy dc  fd  e0    ql         4m   76 e9      bk bk          5p",
    8352: "ku kh k8 gz hi nz l6 rr w4 s4 oo hd iv lf id 13y  jf ku k8 jk kh   id fm hg  ku k9 ku ic",
    8448: "                   dj   uj            hj",
    8592: " oi  oi",
    8704: "                  ip",
  },
} as const;
