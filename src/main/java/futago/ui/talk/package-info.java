/// The presentation: concept slides, installation steps, a live failover and speaker notes.
package futago.ui.talk;
